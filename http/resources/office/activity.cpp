// The one list of payments of all kinds, its export, and the audit log.
#include "domain/records/json_fields.hpp"
#include "domain/settlements/payment_legs.hpp"
#include "http/answers.hpp"
#include "http/call.hpp"
#include "http/json/json_out.hpp"
#include "http/list_filter.hpp"
#include "http/resources/office/activity_row.hpp"
#include "http/resources/resources.hpp"
#include "http/sheet_answer.hpp"
#include "http/tasks.hpp"
#include "text/catalogue/office.hpp"

namespace settled {
namespace {
constexpr int export_page = 2'000;

std::optional<Query> activity_query(Call& call, std::vector<std::string_view> known) {
  known.insert(known.end(),
               {"currency", "amount", "amount_min", "amount_max", "msisdn", "bank", "reference"});
  return query_of(call, with_filter(std::move(known)));
}

ListActivity activity_filters(Call& call, const Query& query) {
  ListSettlements filters;
  only_activity_of(call.viewer(), filters);
  add_filter(call, query, activity_type, filters);
  filters.currency = currency_filter(call, query);
  filters.amount = amount_filter(call, query);
  filters.bank = bank_filter(call, query, "bank");
  filters.obligation_id = query["reference"];
  filters.phone = phone_filter(call, query, "msisdn");
  return {std::move(filters)};
}

Task show_activity(Call& call) {
  const auto query = activity_query(call, {"limit", "cursor"});
  if (!query) return {};
  auto question = activity_filters(call, *query);
  question.filters.limit = limit_of(call, *query);
  question.filters.before = cursor_of(call, *query);
  return search<ActivityPage>(
      std::move(question),
      [](PendingRequest& asker, const ActivityPage& page) {
        answer_page(asker, page.items, page.next, with(activity_shape, page, asker.viewer));
      },
      say_office("fewer_days"));
}

/// Only one actor at a time has it: the front while a page is read, and then the answer maker.
struct ActivityExport {
  ListActivity question;
  Viewer viewer;
  bool as_workbook = false;
  std::vector<ActivityPage> pages = {};  // that are not written yet
  std::size_t rows_read = 0;
  bool begun = false;

  Response write() {
    const bool first = !std::exchange(begun, true);
    CellRows rows;
    if (first) rows.push_back(activity_titles(viewer.lang));
    for (ActivityPage& page : std::exchange(pages, {}))
      add_activity_rows(rows, std::exchange(page, {}), viewer);
    const auto name = say_office("export_name").in(viewer.lang);
    return as_workbook ? workbook_response(name, rows) : csv_response(name, rows, viewer.lang, first);
  }
};

/// Other lists get their turn between two pages.
Task export_next_page(const std::shared_ptr<ActivityExport>& job) {
  return [job](FrontContext context, const PendingPtr& asker) {
    const auto take = [=](PendingRequest& t, const ActivityPage& page) {
      job->question.filters.before = page.next;
      job->pages.push_back(page);
      job->rows_read += page.items.size();
      if (job->as_workbook && job->rows_read > workbook_rows_max) return t.decline(workbook_too_long());
      if (page.next && (job->as_workbook || page.items.empty())) return export_next_page(job)(context, asker);
      const auto rest = page.next ? t.continued(context, export_next_page(job)) : nullptr;
      context.answer_later(asker, [=](PendingRequest& one) {
        auto response = job->write();
        response.rest = rest;
        one.answer(std::move(response));
      });
    };
    context.search<ActivityPage>(job->question, asker, take, say_office("fewer_days"));
  };
}

Task export_activity(Call& call) {
  const auto query = activity_query(call, {"format", "lang"});
  if (!query) return {};
  const auto& format = (*query)["format"];
  if (!format.empty() && format != "csv" && format != "xlsx")
    call.errors.push_back(not_allowed("format", format, verbatim("csv, xlsx")));
  ActivityExport job{activity_filters(call, *query), call.viewer(), format == "xlsx"};
  job.viewer.lang = lang_of(call, *query);
  job.question.filters.limit = export_page;
  return export_next_page(std::make_shared<ActivityExport>(std::move(job)));
}

ListAudit audit_filters(Call& call, const Query& query) {
  return {.kind = query["kind"],
          .client = query["client"],
          .time = {time_filter(call, query, "created_from"), time_filter(call, query, "created_to", true)}};
}

EventPage audit_for(const Viewer& viewer, EventPage page) {
  if (!viewer.sees_freezes())
    for (EventView& event : page.items) event = without_freeze(std::move(event));
  return page;
}

Task show_audit(Call& call) {
  const auto query = query_of(call, {"kind", "client", "created_from", "created_to", "limit", "cursor"});
  if (!query) return {};
  auto question = audit_filters(call, *query);
  question.before = number_cursor_of(call, *query);
  question.limit = limit_of(call, *query);
  return search<EventPage>(
      std::move(question),
      [](PendingRequest& asker, const EventPage& page) {
        answer_page(asker, audit_for(asker.viewer, page).items, page.next, event_shape);
      },
      Text());
}

Response audit_as_csv(const EventPage& page, bool first, Lang lang) {
  CellRows rows;
  if (first) rows.push_back({{"id"}, {"at"}, {"client"}, {"kind"}, {"subject"}, {"about"}, {"payload"}});
  for (const EventView& one : page.items) {
    const auto client = text_of(json_value_from(one.payload).value_or(JsonValue{}), "client");
    rows.push_back({{event_id(one.stream, one.seq)},
                    {rfc3339(one.at)},
                    {client},
                    {one.kind},
                    {one.subject},
                    {one.about},
                    {one.payload}});
  }
  return csv_response("audit", rows, lang, first);
}

Task export_audit_page(const ListAudit& question, Lang lang) {
  return [=](FrontContext context, const PendingPtr& asker) {
    const auto take = [=](PendingRequest& t, const EventPage& page) {
      auto next = question;
      next.before = page.next;
      auto response = audit_as_csv(audit_for(t.viewer, page), question.before == 0, lang);
      if (page.next != 0) response.rest = t.continued(context, export_audit_page(next, lang));
      t.answer(std::move(response));
    };
    context.search<EventPage>(question, asker, take, say_office("fewer_days"));
  };
}

Task export_audit(Call& call) {
  const auto query = query_of(call, {"kind", "client", "created_from", "created_to", "lang"});
  if (!query) return {};
  auto question = audit_filters(call, *query);
  question.limit = 200;  // the front writes them itself
  return export_audit_page(question, lang_of(call, *query));
}

std::vector<std::string_view> activity_parameters(std::vector<std::string_view> own) {
  own.insert(own.end(),
             {"currency", "amount", "amount_min", "amount_max", "either_msisdn", "bank", "own_reference"});
  return with_filter(std::move(own));
}
}  // namespace

Resource activity_resource() {
  return {.shapes = {described<activity_shape>},
          .routes = {
              {.method = "GET",
               .pattern = "/api/v1/activity",
               .summary = "Payments of all kinds, newest first",
               .needs = Scope::transfers_read,
               .answer = "[Activity]",
               .parameters = activity_parameters({}),
               .refusals = {Errc::search_too_long},
               .read = show_activity,
               .answered_by = AnsweredBy::any_node},
              {.method = "GET",
               .pattern = "/api/v1/activity/export",
               .summary = "The same list as a file for spreadsheets",
               .needs = Scope::transfers_read,
               .answer = "text/csv|file/xlsx",
               .parameters = activity_parameters({"export_format", "lang"}),
               .refusals = {Errc::search_too_long},
               .read = export_activity,
               .answered_by = AnsweredBy::any_node},
              {.method = "GET",
               .pattern = "/api/v1/audit",
               .summary = "Who has changed or decided what, newest first",
               .needs = house_only(Scope::events_read),
               .answer = "[Event]",
               .parameters = {"audit_kind", "client", "created_from", "created_to"},
               .refusals = {Errc::search_too_long},
               .read = show_audit,
               .answered_by = AnsweredBy::any_node},
              {.method = "GET",
               .pattern = "/api/v1/audit/export",
               .summary = "The audit log as a file for spreadsheets",
               .needs = house_only(Scope::events_read),
               .answer = "text/csv",
               .parameters = {"audit_kind", "client", "created_from", "created_to", "lang"},
               .refusals = {Errc::search_too_long},
               .read = export_audit,
               .answered_by = AnsweredBy::any_node},
          }};
}
}  // namespace settled
