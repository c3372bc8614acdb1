# The shim over libmicrohttpd knows nothing of Yizhan.
yizhan_library(http
  SOURCES http.c http_listen.c http_pack.c http_watch.c
  LINKS trust base PkgConfig::MICROHTTPD PkgConfig::ZLIB Threads::Threads)

# The writer thread; hub_step comes from the library hub, or from a test.
yizhan_library(hub_shell
  SOURCES shell.c
  LINKS base Threads::Threads)

yizhan_library(hub_routes
  SOURCES door.c metrics.c pages.c rate.c routes.c
  LINKS http hub_shell counter desk store trust lang domain base)

# Requests in, answers out: no sockets, no threads.
yizhan_library(hub
  SOURCES step.c
  LINKS census sync store trust domain base)

yizhan_library(hub_data
  SOURCES data.c
  LINKS office content sync mechanisms store trust domain base)

# Apart, as terminals that are their own hub have no use for it.
yizhan_library(hub_tls
  SOURCES tls.c tls_counter.c tls_pem.c
  LINKS http sync store trust base PkgConfig::GNUTLS)

add_executable(yizhan-hub main.c recorder.c)
target_link_libraries(yizhan-hub PRIVATE flags hub hub_data hub_routes hub_tls)
