# Where accounts and attempts are kept; `./faultline run --data DIR` sets it.
faultline:
  # H2 takes no path that is relative without saying so.
  data: ${user.dir}/.data

spring:
  application.name: faultline
  main:
    banner-mode: off
    log-startup-info: false
  datasource:
    # synced: (SyncedFile) keeps a commit against a power cut, and WRITE_DELAY=0 lets none return before it is written.
    # RETENTION_TIME lets H2 use its own space again after 2 s, not 45: the file grows half as fast. That asks for writes
    # that reach the disk in their order, and synced: gives them.
    url: jdbc:h2:synced:${faultline.data}/faultline;WRITE_DELAY=0;RETENTION_TIME=2000;DB_CLOSE_ON_EXIT=FALSE
    username: sa
    password: ""

server:
  address: localhost
  port: 8080
  shutdown: graceful
  # An address may carry a scenario and the record of a decision.
  # A request has it twice, as its target and as its referrer.
  max-http-request-header-size: 64KB
  # What the bundle brings is compressed when it is built; style sheets, pages and their data are on the way.
  compression:
    enabled: true
    mime-types: text/html,text/css,text/javascript,application/javascript,application/json,image/svg+xml
  # Anybody can send X-Forwarded headers: `./faultline run --proxy ADDRESS` names the one who is believed.
  forward-headers-strategy: none
  servlet.session:
    # Never in an address, where it could be read, shared or planted.
    tracking-modes: cookie
    cookie:
      http-only: true
      same-site: lax

vaadin:
  # Scanning only these keeps the start short.
  allowed-packages: io.faultline,com.vaadin
  launch-browser: false

logging:
  level:
    root: warn
    io.faultline: info
    # It warns that H2 is newer than what it was tested with.
    org.flywaydb: error
  pattern.console: "%d{HH:mm:ss} %-5level %msg%n%wEx"
