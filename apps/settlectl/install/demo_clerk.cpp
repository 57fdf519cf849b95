#include "apps/settlectl/install/demo_clerk.hpp"

#include <nlohmann/json.hpp>

namespace settled::ctl {
namespace {
Context as_second_person(Context context) {
  context.as_approver = true;
  return context;
}
}  // namespace

DemoClerk::DemoClerk(const Context& context)
    : context_(context), client_(context), approver_(as_second_person(context)) {}

json DemoClerk::post(const std::string& path, const json& body) {
  const auto key = fresh_key();
  return parsed(
      with_patience(context_, client_, [&] { return client_.post("/api/v1" + path, dumped(body), key); }),
      client_.url());
}

std::string DemoClerk::open(const PracticeAccount& account) {
  return open_and_fund(context_, client_, account, fresh_key());
}

json DemoClerk::propose(const std::string& kind, const std::string& name, const json& value) {
  return parsed(client_.send("PUT", "/api/v1/records/" + kind + '/' + name, dumped({{"value", value}})),
                client_.url())
      .at("proposal");
}

void DemoClerk::approve(const std::string& path, const json& shown) {
  if (!shown.is_null())
    require(approver_.post("/api/v1" + path + "/approve", dumped({{"digest", shown.at("digest")}})),
            approver_.url());
}

void DemoClerk::record(const std::string& kind, const std::string& name, const json& value) {
  approve("/records/" + kind + '/' + name, propose(kind, name, value));
}
}  // namespace settled::ctl
