# shellcheck shell=bash
# pawaPay, PI-SPI, and being paid over Mojaloop.
test_the_rails_of_the_region_pay_once_and_book_what_comes_in() {
  cases rails/rails
}

test_the_float_at_pawapay_follows_its_statements() {
  cases rails/pawapay_statements
}
