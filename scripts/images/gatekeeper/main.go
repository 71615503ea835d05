// The product of manifests/samples/gatekeeper.yaml, for tests: it counts requests in Redis, and rejects those to /forbidden.
package main

import (
	"bufio"
	"flag"
	"fmt"
	"log"
	"net"
	"net/http"
	"os"
	"strings"
	"sync/atomic"
	"time"
)

var version string

func redis(address, command string) (string, error) {
	connection, err := net.DialTimeout("tcp", address, 2*time.Second)
	if err != nil {
		return "", err
	}
	defer connection.Close()
	connection.SetDeadline(time.Now().Add(2 * time.Second))
	fmt.Fprintf(connection, "%s\r\n", command)
	line, err := bufio.NewReader(connection).ReadString('\n')
	return strings.Trim(line, ":+\r\n"), err
}

func main() {
	address := flag.String("redis", "", "address of Redis")
	flag.Parse()
	pod, _ := os.Hostname()
	for _, directory := range []string{"/var/lib/gatekeeper", "/data0"} {
		if err := os.WriteFile(directory+"/started-"+version, []byte(pod), 0o644); err != nil {
			log.Fatal(err)
		}
	}
	answer := func(port, command string) http.HandlerFunc {
		return func(out http.ResponseWriter, request *http.Request) {
			said, err := redis(*address, command)
			if err != nil {
				http.Error(out, err.Error(), http.StatusServiceUnavailable)
				return
			}
			fmt.Fprintln(out, port, version, pod, said)
		}
	}
	var rejected atomic.Int64
	proxy, admin := http.NewServeMux(), http.NewServeMux()
	proxy.Handle("/", answer("proxy", "INCR requests"))
	proxy.HandleFunc("/forbidden", func(out http.ResponseWriter, _ *http.Request) {
		rejected.Add(1)
		out.WriteHeader(http.StatusForbidden)
	})
	admin.Handle("/", answer("admin", "PING"))
	admin.HandleFunc("/lookup", func(out http.ResponseWriter, request *http.Request) {
		addresses, _ := net.LookupHost(request.URL.RawQuery)
		fmt.Fprintln(out, strings.Join(addresses, " "))
	})
	admin.HandleFunc("/metrics", func(out http.ResponseWriter, _ *http.Request) {
		out.Header().Set("Content-Type", "text/plain; version=0.0.4")
		fmt.Fprintln(out, "gatekeeper_rejected_total", rejected.Load())
	})
	log.Printf("gatekeeper %s listens", version)
	go func() { log.Fatal(http.ListenAndServe(":8001", admin)) }()
	log.Fatal(http.ListenAndServe(":8000", proxy))
}
