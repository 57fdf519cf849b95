// What a payer pays today for a try, after its returns, its compensation, and what was taken back from it.
#pragma once
#include "domain/settlements/postings.hpp"
#include "domain/settlements/tries.hpp"

namespace settled {

/// What the payer of a completed payment has got back, and still has.
std::int64_t given_back(const Settlement& s, std::span<const PaymentFact> facts);
/// The part of that which has not come back from the bank. A write-off does not lessen it.
std::int64_t given_in_vain(const Settlement& s, std::span<const PaymentFact> facts, Reliance reliance);

/// What its payer pays for it, without the fee.
std::int64_t charge_for(const Try& one);
/// The fee that a compensation has given back, until the payer is charged again: that booking takes it.
std::int64_t fee_given_back(const Settlement& s, std::span<const PaymentFact> facts);
/// A debit of too much may go to the payer as the bank's charge: not for a try that has ended unpaid, and
/// never so much in all that it is a second payment.
bool may_be_passed_on(std::int64_t too_much, const Try& one);
/// True if a final statement has a debit of it, of whichever amount.
bool is_debited(std::span<const PaymentFact> facts);
/// What final statements have debited too little, until its payer has got that difference.
std::int64_t never_debited(const Try& one);
/// What its payee has of it, and its payer does not pay for. A debit of too little counts in full.
std::int64_t kept_for_free(const Try& one);
/// A late payment is charged by resolving it as executed, unless that would charge too much.
bool is_charged_by_resolving(const Try& one, std::span<const Try> rivals);
/// What the tries leave uncharged of the amount of `one`. Nothing while a rival is open.
std::int64_t uncharged(const Try& one, std::span<const Try> rivals);
/// A payer pays once for an obligation. So no try may charge it in full while a rival charges it, or is open.
std::optional<Refusal> charged_for_another(std::span<const Try> rivals, std::string field);

/// Who gets a recovery of this amount, part by part. No account: suspense. The house comes before the payer,
/// because what comes back first is the second debit.
std::vector<Posting> recoveries_of(std::int64_t amount, const Settlement& s,
                                   std::span<const PaymentFact> facts);
/// The part that the payer gets of them.
std::int64_t payers_part(std::span<const Posting> recoveries, const Settlement& s);

}  // namespace settled
