# Runs during the installation (MesetaInstall.cmake): installs what makes the daemons services of a system.

foreach(unit meseta-master.service meseta-agent.service meseta-etcd.service meseta-up.service meseta-listings@.service)
  configure_file("${source}/tools/packaging/systemd/${unit}.in" "${scratch}/${unit}" @ONLY)
  file(INSTALL DESTINATION "${prefix}/lib/systemd/system" TYPE FILE FILES "${scratch}/${unit}")
endforeach()

# Not in bin, where they would collide with the packages of Mesos.
file(RELATIVE_PATH target "${prefix}/lib/meseta/mesos" "${meseta_program}")
foreach(name mesos-master mesos-agent mesos-slave mesos-init-wrapper)
  file(CREATE_LINK "${target}" "${scratch}/${name}" SYMBOLIC)
  file(INSTALL DESTINATION "${prefix}/lib/meseta/mesos" TYPE FILE FILES "${scratch}/${name}")
endforeach()

# An installation into a private folder changes nothing outside of it.
set(etc "${prefix}/etc")
if(prefix MATCHES "^/(usr|usr/local)?$")
  set(etc /etc)
endif()
file(GLOB_RECURSE settings RELATIVE "${source}/tools/packaging/etc" "${source}/tools/packaging/etc/*")
foreach(file IN LISTS settings)
  if(EXISTS "$ENV{DESTDIR}${etc}/${file}" OR IS_SYMLINK "$ENV{DESTDIR}${etc}/${file}")
    message(STATUS "Keeping: $ENV{DESTDIR}${etc}/${file}")
  else()
    get_filename_component(folder "${etc}/${file}" DIRECTORY)
    file(INSTALL DESTINATION "${folder}" TYPE FILE FILES "${source}/tools/packaging/etc/${file}")
  endif()
endforeach()
