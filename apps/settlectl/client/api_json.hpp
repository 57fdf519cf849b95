// The server's answers as JSON, and texts that the commands make of them.
#pragma once
#include "apps/settlectl/client/api_client.hpp"
#include "text/text.hpp"

#include <nlohmann/json_fwd.hpp>

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace settled::ctl {

using nlohmann::json;

/// A member as text; if it is not a string, its JSON. Empty if it is missing or null.
std::string text(const json& object, const char* key);
/// "150 000 XOF".
std::string money(const json& object);
/// "paid (COMPLETED)": the word for its stage, and its state as the API names it. A payment in doubt is
/// violet, never red or green.
std::string shown_status(const json& payment);
/// "2026-11-21 12:21:14" of an RFC 3339 time: for tables.
std::string moment(const json& object, const char* key);
/// "3 h 12 min" of seconds.
std::string age(const json& seconds);
/// Makes JSON text of any input. Bytes that are not UTF-8 are replaced.
std::string dumped(const json& body);

/// The JSON object of a successful answer. Throws Stop for any other answer.
json parsed(const Answer& answer, const std::string& url);
json fetch(ApiClient& client, const std::string& path);
/// Reads all pages of a list, but at most `most` items. REQUIRES: `path` contains the page's limit.
std::vector<json> all_pages(ApiClient& client, const std::string& path, std::size_t most = 10'000);
/// "&name=value", or nothing if the value is empty.
std::string filter(std::string_view name, const std::string& value);

/// Writes a file of the API to stdout.
int print_download(const Context& context, const std::string& path);
/// Prints one item per line.
void print_json(const std::vector<json>& items);

/// The name of a record as one word of a command.
std::string name_to_type(const json& record);
/// Prints the change of a record that waits for a second person, and the command that approves it.
void print_proposal(const json& story);

/// The same for a decision about a payment.
void print_action(const json& action);
/// Prints its member "words" on stderr, if it has one.
void print_words(const json& request);
/// Its title, cause, count, sums and remedy.
std::string concern_in_words(const json& concern);
/// Prints one line of a timeline.
void print_event(const json& event);
/// Asks a question on stderr. Only the answers "yes" and "oui" count as yes. Throws Stop if there is no
/// terminal to ask on; `instead` then says what to do.
bool confirmed(const Text& question, const Text& instead);

}  // namespace settled::ctl
