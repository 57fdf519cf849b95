#include "http/front/pages.hpp"

#include "http/problem.hpp"
#include "text/catalogue/accounts.hpp"
#include "text/catalogue/requests.hpp"

#include <algorithm>
#include <cctype>
#include <fstream>
#include <span>
#include <sstream>
#include <string>
#include <string_view>
#include <utility>

namespace settled {
namespace {
using namespace std::chrono_literals;

// No script or style in the HTML, and nothing from other machines.
#define LOCAL_ONLY                                                                    \
  "default-src 'none'; script-src 'self'; img-src 'self' data:; connect-src 'self'; " \
  "base-uri 'none'; form-action 'none'; frame-ancestors 'none'; "
constexpr const char* policy = LOCAL_ONLY "font-src 'self'; style-src 'self'";
// Redoc makes an empty style element, which has this digest, and a worker for its search.
constexpr const char* policy_of_redoc = LOCAL_ONLY
    "font-src data:; worker-src blob:; style-src 'self' "
    "'sha256-47DEQpj8HBSa+/TImW+5JCeuQeRkm5NMpJWZG3hSuFU='";
#undef LOCAL_ONLY

constexpr const char* html = "text/html; charset=utf-8";
// The console and the API pages have only the first four beside them.
constexpr std::pair<std::string_view, const char*> content_types[] = {
    {".js", "text/javascript; charset=utf-8"},
    {".css", "text/css; charset=utf-8"},
    {".woff2", "font/woff2"},
    {".tgz", "application/gzip"},
    {".html", html},
    {".json", "application/json"},
    {".png", "image/png"},
    {".txt", "text/plain; charset=utf-8"}};

struct Found {
  std::string file;
  const char* type;
  const char* policy = settled::policy;
};

/// A file beside a page, such as "main.js". Its name has no folder.
std::optional<Found> file_named(std::string_view name) {
  const auto plain = [](char c) {
    return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '-' || c == '.';
  };
  if (!std::all_of(name.begin(), name.end(), plain)) return std::nullopt;
  for (const auto& [ending, type] : std::span(content_types).first(4))
    if (name.ends_with(ending)) return Found{std::string(name), type};
  return std::nullopt;
}

/// A file of the manual, such as "guides/payroll.html". None has two dots in a row, so no path leads out.
std::optional<Found> file_of_manual(std::string_view name) {
  if (name.empty()) name = "index.html";
  const auto plain = [](char c) {
    return std::isalnum(static_cast<unsigned char>(c)) || c == '-' || c == '_' || c == '.' || c == '/';
  };
  if (!std::ranges::all_of(name, plain) || name.find("..") != std::string_view::npos) return std::nullopt;
  for (const auto& [ending, type] : content_types)
    if (name.ends_with(ending)) return Found{"manual/" + std::string(name), type};
  return std::nullopt;
}

std::optional<Found> find(std::string_view path) {
  if (constexpr std::string_view manual = "/manual/"; path.starts_with(manual))
    return file_of_manual(path.substr(manual.size()));
  if (path == "/api/docs") return Found{"docs.html", html};
  if (path == "/api/merchants") return Found{"merchants.html", html};
  if (path == "/api/redoc") return Found{"redoc.html", html, policy_of_redoc};
  for (const std::string_view folder : {"/api/pages/", "/console/assets/"})
    if (path.starts_with(folder)) return file_named(path.substr(folder.size()));
  // Each view of the console has an address below it. The page reads it.
  if (path == "/console" || path.starts_with("/console/")) return Found{"console.html", html};
  return std::nullopt;
}

constexpr const char* how_to_get_them = R"(<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta http-equiv="refresh" content="5">
<title>The web pages are not installed</title>
<h1>The web pages are not installed</h1>
<p>If <code>./dev run</code> has just started for the first time, it is building them. That takes about a minute. This
page reloads itself.</p>
<p>Otherwise, run <code>./dev pages</code> in the folder with the source of settled. It says if a tool is
missing.</p>
<p>The API works without them. <a href="/openapi.json">/openapi.json</a> describes it.</p>
<h2 lang="fr">Les pages web ne sont pas installées</h2>
<p lang="fr">Si <code>./dev run</code> vient de démarrer pour la première fois, il les construit, ce qui prend environ une
minute. Sinon, lancez <code>./dev pages</code> dans le dossier des sources de settled.</p>
</html>
)";

Response refusal(const Request& request, Problem problem, Text detail) {
  problem.errors.push_back({problem.code, "", std::move(detail)});
  return problem_response(problem, {lang_from(request), request.trace_id});
}
}  // namespace

/// A client has 10 s to read an answer, which stays in memory until then.
bool Pages::may_answer(std::uintmax_t bytes) {
  constexpr std::uintmax_t bytes_max = 100'000'000;
  const std::lock_guard lock(mutex_);
  const auto now = std::chrono::steady_clock::now();
  if (now - period_began_ > 10s) {
    period_began_ = now;
    bytes_ = 0;
  }
  bytes_ += bytes;
  return bytes_ <= bytes_max;
}

std::optional<Response> Pages::answer(const Request& request) {
  // The manual's links are relative to its folder.
  if (request.path == "/manual") return Response{.status = 302, .headers = {{"Location", "/manual/"}}};
  const auto found = find(request.path);
  if (!found) return std::nullopt;
  if (request.method != "GET" && request.method != "HEAD")
    return refusal(request, {.code = Errc::method_not_allowed, .allow = "GET, HEAD"},
                   say_request("no_such_method", request.method));
  std::error_code missing;
  const auto* accepted = request.header("accept-encoding");
  const bool packed = accepted && (*accepted + ',').find("gzip,") != std::string::npos &&
                      std::filesystem::exists(folder_ / (found->file + ".gz"), missing);
  const auto path = folder_ / (found->file + (packed ? ".gz" : ""));
  const auto bytes = std::filesystem::file_size(path, missing);
  if (!missing && !may_answer(bytes))
    return refusal(request, {.code = Errc::overloaded, .retry_after = 10}, say_account("busy_pages"));
  Response response{.content_type = found->type, .headers = {{"Content-Security-Policy", found->policy}}};
  std::ostringstream text;
  if (missing && found->file.starts_with("manual/") && std::filesystem::exists(folder_ / "manual"))
    return std::nullopt;
  if (std::ifstream file(path, std::ios::binary); !missing && file && text << file.rdbuf()) {
    response.body = std::move(text).str();
    if (packed)
      response.headers.insert(response.headers.end(),
                              {{"Content-Encoding", "gzip"}, {"Vary", "Accept-Encoding"}});
  } else {
    response.status = 404;
    response.content_type = html;
    response.body = how_to_get_them;
  }
  return response;
}
}  // namespace settled
