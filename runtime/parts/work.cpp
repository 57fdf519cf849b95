// The work queue, the requests for approval, and the reminders by e-mail.
#include "actors/work/approval_desk.hpp"
#include "actors/work/mailer.hpp"
#include "actors/work/work_queue.hpp"
#include "delivery/mail/smtp.hpp"
#include "runtime/parts/parts.hpp"
#include "security/digest.hpp"
#include "storage/work/pg_work.hpp"

namespace settled {

void start_work_queue(PartContext& context) {
  FrontActors& actors = context.actors;
  const auto records = [&context] { return context.records.get(); };
  const WorkReaderActor reader = context.supervision.start<caf::detached>(
      {ActorKind::reader, "work_reader"}, pg_work_reader, context.database_url,
      WorkSources{records, [&context](Currency currency) { return payroll_alone_max(context, currency); },
                  has_production_rules(context.config.environment)});
  actors.work = context.supervision.start<caf::detached>(
      {ActorKind::reader, "work_queue"}, work_queue,
      WorkQueueSources{reader, actors.ledger, actors.lists, actors.concerns});
  actors.approvals = context.supervision.start<caf::detached>(
      {ActorKind::reader, "approval_desk"}, approval_desk,
      ApprovalSources{reader, actors.ledger, actors.statements, records,
                      [](std::string_view text) { return sha256(text); }});
}

void start_mailer(PartContext& context) {
  const MailConfig& mail = context.config.mail;
  if (mail.url.empty()) return;
  const auto send = [&context, &mail](const Recipient& to, const Reminder& reminder) -> std::string {
    if (!context.goes_on()) return "the server stops";
    return send_mail(mail, {to.address, reminder.subject, reminder.text, context.clock()},
                     [&context] { return context.goes_on(); });
  };
  context.supervision.start<caf::detached>(
      {ActorKind::webhooks, "mailer"}, mailer,
      MailerSettings{
          .work = context.actors.work,
          .records = [&context] { return context.records.get(); },
          .clock = context.clock,
          .console_url = mail.public_url.substr(0, mail.public_url.find_last_not_of('/') + 1),
          .pause = mail.pause,
          .send = send,
          .on_concerns =
              [&context](std::vector<Concern> all) { context.mail_concerns.set(std::move(all)); }});
}

}  // namespace settled
