# A product with a database, as a vendor delivers it: Miniflux, a reader of news feeds. docs/guide/applications.md explains each part.
#
#   kk artifact export -m application.yaml -o reader-2.2.17.tar.gz
#   kk app deploy -a reader-2.2.17.tar.gz -f cluster.yaml
apiVersion: kubekey.kubesphere.io/v1alpha2
kind: Application
metadata:
  name: reader
spec:
  version: 2.2.17
  release: 1
  needs:
    kubernetes: ">=1.30"

  # What a site is asked. Passwords are generated.
  settings:
    - name: nodePort
      ask: Port of the web page on every node, from 30000 to 32767
      askZh: 网页在每个节点上的端口（30000 到 32767）
      default: 30080
      min: 30000
      max: 32767
    - {name: adminPassword, secret: true}
    - {name: databasePassword, secret: true}

  # What keeps data. A rollback keeps its image once a newer one has run on the data.
  stores:
    db:
      image: docker.io/library/postgres:15
      port: 5432
      data: {path: /var/lib/postgresql/data, size: 1Gi}
      env:
        PGDATA: /var/lib/postgresql/data/main
        POSTGRES_USER: reader
        POSTGRES_PASSWORD: "{{ databasePassword }}"

  # Runs in the image of the new version, before its services start.
  migrate:
    image: docker.io/miniflux/miniflux:2.2.17
    run: [/usr/bin/miniflux, -migrate]
    env:
      DATABASE_URL: "postgres://reader:{{ databasePassword }}@db/reader?sslmode=disable"
    back: restore
    backup:
      store: db
      run: [pg_dump, --username=reader, --format=custom, reader]
      restore:
        - sh
        - -c
        - dropdb --username=reader --force --maintenance-db=postgres reader &&
          createdb --username=reader --maintenance-db=postgres reader &&
          pg_restore --username=reader --dbname=reader --exit-on-error

  services:
    web:
      image: docker.io/miniflux/miniflux:2.2.17
      copies: 2
      spread: hosts
      port: 8080
      nodePort: "{{ nodePort }}"
      ready: /healthcheck
      env:
        DATABASE_URL: "postgres://reader:{{ databasePassword }}@db/reader?sslmode=disable"
        CREATE_ADMIN: "1"
        ADMIN_USERNAME: admin
        ADMIN_PASSWORD: "{{ adminPassword }}"
      resources: {cpu: 50m, memory: 128Mi}

  # Must answer when all is done.
  check: {service: web, path: /healthcheck, within: 2m}
