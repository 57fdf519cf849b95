-- Why an operator has refused the payment (Decline in domain/settlement.hpp). Older rows have no such word.
alter table settlement_transactions add column decline text not null default '';
