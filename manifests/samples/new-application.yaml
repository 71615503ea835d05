# An application for `kk artifact export -m FILE`. `kk explain application.spec` describes every field.
apiVersion: kubekey.kubesphere.io/v1alpha2
kind: Application
metadata: {name: shop}
spec:
  version: 1.0.0
  # Increase it with each delivery. A site refuses a lower number than it has.
  release: 1
  # Serve all addresses over HTTPS, with the site's certificate or one from kk's CA.
  https: true

  # What each site answers once. {{ name }} below is the answer.
  settings:
    - {name: domain, ask: Host name of the application, example: shop.example.com}
    - {name: copies, ask: Number of pods, default: 2, min: 1, max: 9}
    # kk generates a password at each site.
    - {name: dbPassword, secret: true}

  # What keeps data. A store has one pod.
  stores:
    db:
      image: docker.io/library/postgres:17.6
      port: 5432
      data: {path: /var/lib/postgresql/data, size: 10Gi}
      env: {PGDATA: /var/lib/postgresql/data/main, POSTGRES_PASSWORD: "{{ dbPassword }}"}
      ready: {run: [pg_isready, --host=127.0.0.1]}
  backups:
    - store: db
      run: [pg_dump, --username=postgres, --format=custom, postgres]
      restore: [sh, -c, "psql -U postgres -c 'drop schema public cascade; create schema public' && pg_restore -U postgres -d postgres"]

  # Everything else. Services reach each other by name and port, such as db:5432.
  services:
    web:
      image: registry.example.com/shop/web:1.0.0
      copies: "{{ copies }}"
      spread: hosts
      ports:
        # An address needs an ingress controller. Use nodePort: 30080 for a port on every node instead.
        - {port: 8080, address: "{{ domain }}"}
      env: {DB: "postgres://postgres:{{ dbPassword }}@db/postgres"}
      resources: {cpu: 100m, memory: 256Mi}
      ready: /health
      metrics: {path: /metrics}

  # A deployment is rolled back unless this page answers at its end.
  check: {service: web, path: /health}

  # For the cluster's monitoring. They go to the site's receivers.
  alerts:
    - name: WebDown
      expr: up{namespace="{{ application }}"} == 0
      for: 5m
      summary: "{{ $labels.pod }} does not answer"
