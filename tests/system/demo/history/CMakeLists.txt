# Makes the demo's hub database with its sample history. It is never installed.
add_executable(yizhan-demo-history main.c history.c act.c chance.c handout.c activities.c care.c
  community.c requests.c request_cases.c request_form.c residents.c riders.c roster.c walls.c)
target_link_libraries(yizhan-demo-history PRIVATE flags life_engine)
