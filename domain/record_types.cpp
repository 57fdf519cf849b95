// All types of records. A new one is a line here.
#include "domain/access/access.hpp"
#include "domain/access/access_key.hpp"
#include "domain/access/identity.hpp"
#include "domain/access/invitation.hpp"
#include "domain/access/mandate.hpp"
#include "domain/access/rate_limit.hpp"
#include "domain/bank_files/file_layout.hpp"
#include "domain/beneficiaries/bank_directory.hpp"
#include "domain/books/closing.hpp"
#include "domain/books/journal_entry.hpp"
#include "domain/books/own_account.hpp"
#include "domain/books/own_transfer.hpp"
#include "domain/books/trial_balance.hpp"
#include "domain/bulk/bulk_limits.hpp"
#include "domain/compliance/compliance_records.hpp"
#include "domain/merchants/merchant_plan.hpp"
#include "domain/merchants/new_merchant.hpp"
#include "domain/nettings/netting_decision.hpp"
#include "domain/rails/connector_hold.hpp"
#include "domain/rails/connector_price.hpp"
#include "domain/rails/connector_record.hpp"
#include "domain/reconciliation/reconciliation_records.hpp"
#include "domain/records/decisions.hpp"
#include "domain/recovery/recovery_records.hpp"
#include "domain/rules/funding.hpp"
#include "domain/rules/risk.hpp"
#include "domain/rules/rule_records.hpp"
#include "domain/rules/wallet_limits.hpp"
#include "domain/setup/checklist.hpp"
#include "domain/wallets/fees.hpp"
#include "domain/wallets/operators.hpp"
#include "domain/wallets/payment_route.hpp"
#include "domain/written/number_plan.hpp"

#include <array>

namespace settled {

std::span<const RecordType> record_types() {
  static const std::array all{participant_type,
                              client_type,
                              key_type,
                              fee_schedule_type,
                              wallet_limits_type,
                              operator_type,
                              routing_type,
                              connector_hold_type,
                              funding_type,
                              risk_rule_type,
                              bulk_limits_type,
                              window_type,
                              calendar_type,
                              bank_type,
                              mandate_type,
                              notice_type,
                              account_terms_type,
                              break_closing_type,
                              number_plan_type,
                              reconciliation_rule_type,
                              statement_mapping_type,
                              statement_acceptance_type,
                              statement_retraction_type,
                              connector_record_type,
                              bank_directory_type,
                              file_layout_type,
                              identity_type,
                              rate_limit_type,
                              second_person_type,
                              hand_match_type,
                              own_account_type,
                              own_arrival_type,
                              cover_rule_type,
                              journal_entry_type,
                              closing_type,
                              chart_type,
                              screening_list_type,
                              namesake_type,
                              refused_party_type,
                              freeze_type,
                              lost_request_type,
                              customer_terms_type,
                              fee_tax_type,
                              merchant_plan_type,
                              netting_decision_type,
                              netting_hold_type,
                              merchant_hold_type,
                              lost_payment_type,
                              lost_transfers_type,
                              recovery_decision_type,
                              connector_price_type,
                              invitation_type,
                              new_merchant_type,
                              setup_step_type};
  return all;
}

}  // namespace settled
