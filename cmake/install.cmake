# What `cmake --install` and the Debian package put where. The programs find share/settled from their own place
# (config/places.hpp), so the build folder has it too.
set(share share/settled)
file(MAKE_DIRECTORY ${CMAKE_BINARY_DIR}/${share})
file(CREATE_LINK ${CMAKE_SOURCE_DIR}/examples ${CMAKE_BINARY_DIR}/${share}/examples SYMBOLIC)
file(CREATE_LINK ${CMAKE_SOURCE_DIR}/deploy/settled.toml ${CMAKE_BINARY_DIR}/${share}/settled.toml SYMBOLIC)
file(CREATE_LINK ${CMAKE_SOURCE_DIR}/deploy/patroni ${CMAKE_BINARY_DIR}/${share}/patroni SYMBOLIC)
file(MAKE_DIRECTORY ${CMAKE_BINARY_DIR}/bin)
file(CREATE_LINK ${CMAKE_SOURCE_DIR}/deploy/settled-standby ${CMAKE_BINARY_DIR}/bin/settled-standby SYMBOLIC)

set(programs settled settlectl settled-sandbox)
install(TARGETS ${programs} RUNTIME DESTINATION bin)
# Debian 12's C++ runtime is older than the compiler, so the programs bring theirs.
set(runtime_folder "$ORIGIN/../lib/settled")
set_target_properties(${programs} PROPERTIES INSTALL_RPATH ${runtime_folder})
# conda-forge's GCC appends its own folder to that path, and CMake would leave it in the installed programs.
foreach(program ${programs})
  install(CODE "file(RPATH_SET FILE \"\$ENV{DESTDIR}\${CMAKE_INSTALL_PREFIX}/bin/${program}\" NEW_RPATH [[${runtime_folder}]])")
endforeach()
foreach(library libstdc++.so.6 libgcc_s.so.1)
  execute_process(COMMAND ${CMAKE_CXX_COMPILER} -print-file-name=${library} OUTPUT_VARIABLE file
                  OUTPUT_STRIP_TRAILING_WHITESPACE COMMAND_ERROR_IS_FATAL ANY)
  file(REAL_PATH ${file} file)
  install(FILES ${file} DESTINATION lib/settled RENAME ${library})
endforeach()
install(PROGRAMS deploy/settled-standby DESTINATION bin)
install(DIRECTORY examples DESTINATION ${share} PATTERN demo.sh EXCLUDE)
install(FILES deploy/settled.toml proto/settlement.proto DESTINATION ${share})
install(FILES deploy/prometheus/alerts.yml deploy/prometheus/alertmanager.yml DESTINATION ${share}/prometheus)
install(FILES deploy/grafana/settled.json DESTINATION ${share}/grafana)
install(DIRECTORY deploy/patroni DESTINATION ${share})
install(FILES README.md CHANGELOG.md DESTINATION share/doc/settled)
install(DIRECTORY docs DESTINATION share/doc/settled)

# The pages need npm, which building the programs does not.
install(CODE "execute_process(COMMAND \"${CMAKE_SOURCE_DIR}/dev\" pages --if-old COMMAND_ERROR_IS_FATAL ANY)")
install(DIRECTORY build/release/bin/pages DESTINATION ${share} PATTERN version EXCLUDE)

# The unit names the prefix, which `cmake --install --prefix` may still change.
foreach(unit settled.service settled-backup.service)
  install(CODE "
    get_filename_component(prefix \"\${CMAKE_INSTALL_PREFIX}\" ABSOLUTE)
    configure_file(\"${CMAKE_SOURCE_DIR}/deploy/systemd/${unit}.in\" \"${generated}/${unit}\" @ONLY)")
  install(FILES ${generated}/${unit} DESTINATION lib/systemd/system)
endforeach()
install(FILES deploy/systemd/settled-backup.timer DESTINATION lib/systemd/system)
foreach(program ${programs})
  install(CODE "execute_process(COMMAND \"${CMAKE_SOURCE_DIR}/deploy/manual_page.sh\" \"$<TARGET_FILE:${program}>\"
                                OUTPUT_FILE \"${generated}/${program}.1\" COMMAND_ERROR_IS_FATAL ANY)")
  install(FILES ${generated}/${program}.1 DESTINATION share/man/man1)
  install(FILES deploy/completion.bash DESTINATION share/bash-completion/completions RENAME ${program})
endforeach()
