// Answers: settlements, receipts, accounts, entries and events as JSON. Amounts are decimal text.
#pragma once
#include "api/access/viewer.hpp"
#include "api/front/event_feed.hpp"
#include "domain/sums.hpp"
#include "http/json/shape.hpp"
#include "http/problem.hpp"
#include "messages/actors.hpp"

#include <string>

namespace settled {

/// The answer to a submission: a function of the first commit and the language alone, so that a replay is
/// equal byte for byte whatever has happened since.
void receipt_shape(Shape out, const Settlement& s, const Viewer& viewer);
/// The member "failure": null unless it `has_failed`.
void failure_row(Shape out, bool has_failed, const Settlement& view, Lang lang);
void reasons_row(Shape out, const char* name, const Settlement& view);
void failure_row(Shape out, std::string_view code, Decline decline, std::string_view detail);
/// The member "links", of an object at this path.
void links_row(Shape out, const std::string& self);

/// The settlement as it stands.
void settlement_shape(Shape out, const Settlement& view, const Viewer& viewer, const Aftermath& after);
/// Of a payment, a transfer or a payout, by its newest leg.
void payment_actions_row(Shape out, const Settlement& newest, bool is_refundable);
void entry_shape(Shape out, const EntryView& entry, Currency currency);
void event_shape(Shape out, const EventView& event);

void sums_shape(Shape out, const Sums& sums);
/// For an object that is JSON already.
void stored_shape(Shape out, std::string_view object);

}  // namespace settled
