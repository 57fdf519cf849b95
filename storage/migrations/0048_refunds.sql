-- The refund of a transfer over operators (domain/settlements/flow.hpp).
alter type settlement_flow add value 'refund_collection';
alter type settlement_flow add value 'refund_payout';
alter type settlement_flow add value 'refund_reversal';
