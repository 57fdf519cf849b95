# shellcheck shell=bash disable=SC2034
# Prepares a terminal for the examples of the manual. Read it in the folder in which `./dev run` runs:
#   . examples/terminal.sh
export PATH=$PWD/build/release/bin:$PATH
URL=$(jq -r .http settled-dev/endpoint.json)        # the server's address
KEY=$(jq -r .api_key settled-dev/endpoint.json)     # your API key
SANDBOX=$(jq -r .sandbox settled-dev/endpoint.json) # the simulated banks and operators
