// The proof of an account as a file for spreadsheets, and as a page to print.
#pragma once
#include "domain/reconciliation/reconciliation.hpp"
#include "http/report_page.hpp"

namespace settled {

std::string proof_csv(const Proof& proof, Lang lang);
std::string proof_html(const Proof& proof, Lang lang, Micros now);

}  // namespace settled
