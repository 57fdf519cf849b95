// The pages for a browser: what they load, and what they say without their files.
#include "http/front/pages.hpp"

#include "tests/http/house_impl.hpp"

#include <boost/test/unit_test.hpp>

#include <cstdlib>
#include <fstream>
#include <regex>
#include <stdlib.h>

using namespace settled;
using namespace settled::tests;
namespace fs = std::filesystem;

BOOST_AUTO_TEST_SUITE(pages_test)

namespace {
/// The folder as `./dev pages` leaves it, but with short texts for the files of the npm packages.
struct Installed {
  Installed() {
    const char* source = std::getenv("SETTLED_SOURCE");
    BOOST_REQUIRE_MESSAGE(source, "SETTLED_SOURCE names the source tree");
    const auto console = fs::path(source) / "console";
    for (const auto& file : fs::directory_iterator(console / "api"))
      if (file.path().extension() == ".html" || file.path().extension() == ".js")
        fs::copy(file, fs::path(folder) / file.path().filename());
    fs::copy(console / "console.html", fs::path(folder) / "console.html");
    for (const char* name :
         {"swagger-ui.css", "swagger-ui-bundle.js", "redoc.standalone.js", "main.js", "main.css"})
      std::ofstream(fs::path(folder) / name) << "text of " << name;
  }
  ~Installed() { fs::remove_all(folder); }

  Response get(const std::string& path, const std::string& method = "GET") {
    const auto response = pages.answer({.method = method, .path = path});
    BOOST_REQUIRE_MESSAGE(response, path << " is one of the pages or their files");
    return *response;
  }

  static std::string make_folder() {
    std::string pattern = "/tmp/settled-pages-XXXXXX";
    BOOST_REQUIRE(::mkdtemp(pattern.data()));
    return pattern;
  }

  std::string folder = make_folder();
  Pages pages{folder};
};

std::string policy_of(const Response& response) {
  for (const auto& [name, value] : response.headers)
    if (name == "Content-Security-Policy") return value;
  return {};
}
}  // namespace

BOOST_FIXTURE_TEST_CASE(each_page_loads_local_files_only_and_has_no_inline_script, Installed) {
  const std::regex address(R"re((?:src|href)="([^"]*)")re"), script("<script([^>]*)>([^<]*)</script>");
  for (const char* path : {"/api/docs", "/api/redoc", "/console"}) {
    const auto page = get(path);
    BOOST_TEST(page.status == 200);
    BOOST_TEST(page.content_type == "text/html; charset=utf-8");
    std::size_t loaded = 0;
    for (std::sregex_iterator at(page.body.begin(), page.body.end(), address), end; at != end; ++at) {
      const auto file = (*at)[1].str();
      if (file == "data:,") continue;  // no icon
      BOOST_TEST(get(file.starts_with('/') ? file : "/api/" + file).status == 200, path << " loads " << file);
      ++loaded;
    }
    BOOST_TEST(loaded >= 2U);
    for (std::sregex_iterator at(page.body.begin(), page.body.end(), script), end; at != end; ++at)
      BOOST_TEST(((*at)[2].str().empty() && (*at)[1].str().starts_with(" src=")), (*at)[0].str());
    BOOST_TEST(page.body.find("<style") == std::string::npos);
    BOOST_TEST(page.body.find("style=") == std::string::npos);
  }
}

BOOST_FIXTURE_TEST_CASE(the_policy_forbids_inline_scripts_and_other_machines, Installed) {
  for (const char* path : {"/api/docs", "/api/redoc", "/console"}) {
    const auto policy = policy_of(get(path));
    BOOST_TEST(policy.starts_with("default-src 'none'; script-src 'self'; "), policy);
    for (const char* forbidden : {"unsafe", "http", "*"})
      BOOST_TEST(policy.find(forbidden) == std::string::npos, path << " allows " << forbidden);
  }
}

BOOST_FIXTURE_TEST_CASE(the_manual_is_served_from_its_own_folder_only, Installed) {
  fs::create_directories(fs::path(folder) / "manual/guides");
  std::ofstream(fs::path(folder) / "manual/guides/payroll.html") << "Payroll";
  BOOST_TEST(get("/manual/guides/payroll.html").body == "Payroll");
  BOOST_TEST(get("/manual").status == 302);
  for (const char* path : {"/manual/../console.html", "/manual/%2e%2e/console.html", "/manual/none.html"})
    BOOST_TEST(!pages.answer({.method = "GET", .path = path}), path);
}

BOOST_AUTO_TEST_CASE(pages_that_are_not_installed_say_how_to_install_them) {
  House house;
  for (const char* path : {"/api/docs", "/api/redoc", "/console", "/console/payments?status=COMPLETED"}) {
    const auto page = house.http->Get(path);
    BOOST_REQUIRE(page);
    BOOST_TEST(page->status == 404);
    BOOST_TEST(page->get_header_value("Content-Type") == "text/html; charset=utf-8");
    BOOST_TEST(page->get_header_value("Content-Security-Policy").starts_with("default-src 'none'"));
    BOOST_TEST(page->body.find("run <code>./dev pages</code>") != std::string::npos);
  }
}

BOOST_FIXTURE_TEST_CASE(pages_are_only_read, Installed) {
  const auto refused = get("/api/docs", "POST");
  BOOST_TEST(refused.status == 405);
  BOOST_TEST(!pages.answer({.method = "GET", .path = "/api/pages/../../settled"}));
  BOOST_TEST(!pages.answer({.method = "GET", .path = "/api/v1/settlements"}));
}

BOOST_FIXTURE_TEST_CASE(every_address_below_the_console_is_its_page, Installed) {
  const auto page = get("/console");
  for (const char* path :
       {"/console/", "/console/banks/DAKAR", "/console/payments/set_01m7z0ved7fa29z9vrpd70s9f6"})
    BOOST_TEST(get(path).body == page.body, path);
  BOOST_TEST(get("/console/assets/main.js").content_type == "text/javascript; charset=utf-8");
  BOOST_TEST(get("/console/assets/gone.js").status == 404);
  BOOST_TEST(!pages.answer({.method = "GET", .path = "/console/assets/../settled"}));
  BOOST_TEST(!pages.answer({.method = "GET", .path = "/consoles"}));
}

BOOST_AUTO_TEST_CASE(a_browser_at_the_root_goes_to_the_console_and_a_program_gets_links) {
  House house;
  const auto browser = house.http->Get("/", {{"Accept", "text/html,application/xhtml+xml"}});
  BOOST_REQUIRE(browser);
  BOOST_TEST(browser->status == 302);
  BOOST_TEST(browser->get_header_value("Location") == "/console");
  const auto program = house.http->Get("/");
  BOOST_REQUIRE(program);
  BOOST_TEST(program->status == 200);
  BOOST_TEST(Json::parse(program->body).at("openapi") == "/openapi.json");
}

BOOST_FIXTURE_TEST_CASE(many_requests_for_pages_cannot_fill_the_memory, Installed) {
  std::ofstream(fs::path(folder) / "swagger-ui-bundle.js") << std::string(2'000'000, ' ');
  int refused = 0;
  for (int i = 0; i < 200; ++i) refused += get("/api/pages/swagger-ui-bundle.js").status == 503;
  BOOST_TEST(refused == 150);
}

BOOST_AUTO_TEST_SUITE_END()
