# Writes OUT, unless it says the same already. Sources without .git get their commit from the variable SETTLED_COMMIT.
set(commit "$ENV{SETTLED_COMMIT}")
if(NOT commit AND EXISTS ${SOURCE}/.git)
  execute_process(COMMAND git -c safe.directory=* describe --always --dirty --abbrev=7 --exclude=*
                  WORKING_DIRECTORY ${SOURCE} OUTPUT_VARIABLE commit OUTPUT_STRIP_TRAILING_WHITESPACE ERROR_QUIET)
endif()
if(NOT commit MATCHES "^[0-9a-z-]+$")
  set(commit unknown)
endif()
file(CONFIGURE OUTPUT ${OUT} @ONLY CONTENT [[
#include "telemetry/version.hpp"

const settled::Build settled::this_build{"@VERSION@", "@commit@", @SCHEMA@};
]])
