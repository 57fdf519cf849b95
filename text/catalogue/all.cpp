#include "text/catalogue/all.hpp"

#include "text/catalogue/access.hpp"
#include "text/catalogue/accounts.hpp"
#include "text/catalogue/approvals.hpp"
#include "text/catalogue/banks/bank_files.hpp"
#include "text/catalogue/banks/bank_reasons.hpp"
#include "text/catalogue/banks/channels.hpp"
#include "text/catalogue/banks/connector_words.hpp"
#include "text/catalogue/banks/connectors.hpp"
#include "text/catalogue/banks/hub.hpp"
#include "text/catalogue/banks/proof.hpp"
#include "text/catalogue/banks/rails.hpp"
#include "text/catalogue/banks/reconciliation.hpp"
#include "text/catalogue/banks/statements.hpp"
#include "text/catalogue/beneficiaries.hpp"
#include "text/catalogue/bulk.hpp"
#include "text/catalogue/cluster.hpp"
#include "text/catalogue/concerns.hpp"
#include "text/catalogue/controls.hpp"
#include "text/catalogue/ctl.hpp"
#include "text/catalogue/decisions.hpp"
#include "text/catalogue/files.hpp"
#include "text/catalogue/general.hpp"
#include "text/catalogue/history.hpp"
#include "text/catalogue/house/books.hpp"
#include "text/catalogue/house/compliance.hpp"
#include "text/catalogue/house/incoming.hpp"
#include "text/catalogue/house/merchants.hpp"
#include "text/catalogue/house/nettings.hpp"
#include "text/catalogue/house/people.hpp"
#include "text/catalogue/house/recovery.hpp"
#include "text/catalogue/house/setup.hpp"
#include "text/catalogue/house/work.hpp"
#include "text/catalogue/install.hpp"
#include "text/catalogue/jobs.hpp"
#include "text/catalogue/office.hpp"
#include "text/catalogue/order_files.hpp"
#include "text/catalogue/orders.hpp"
#include "text/catalogue/payments.hpp"
#include "text/catalogue/payouts.hpp"
#include "text/catalogue/requests.hpp"
#include "text/catalogue/risk.hpp"
#include "text/catalogue/secrets.hpp"
#include "text/catalogue/sheets.hpp"
#include "text/catalogue/story.hpp"
#include "text/catalogue/titles.hpp"
#include "text/catalogue/tries.hpp"
#include "text/catalogue/webhooks.hpp"
#include "text/catalogue/windows.hpp"

namespace settled {

std::span<const std::span<const Phrase>> catalogues() {
  static constexpr auto all = std::to_array<std::span<const Phrase>>(
      {catalogue,          account_catalogue,   decision_catalogue,    order_file_catalogue,
       order_catalogue,    request_catalogue,   window_catalogue,      cluster_catalogue,
       payment_catalogue,  risk_catalogue,      bulk_catalogue,        hub_catalogue,
       ctl_catalogue,      title_catalogue,     control_catalogue,     rail_catalogue,
       file_catalogue,     install_catalogue,   statement_catalogue,   reconciliation_catalogue,
       proof_catalogue,    secret_catalogue,    beneficiary_catalogue, connector_catalogue,
       payout_catalogue,   bank_file_catalogue, reason_catalogue,      access_catalogue,
       webhook_catalogue,  history_catalogue,   office_catalogue,      try_catalogue,
       sheet_catalogue,    approval_catalogue,  concern_catalogue,     job_catalogue,
       story_catalogue,    books_catalogue,     compliance_catalogue,  channel_catalogue,
       incoming_catalogue, netting_catalogue,   merchant_catalogue,    recovery_catalogue,
       work_catalogue,     people_catalogue,    setup_catalogue,       setting_catalogue});
  return all;
}

}  // namespace settled
