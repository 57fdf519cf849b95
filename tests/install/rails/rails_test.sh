# shellcheck shell=bash
# pawaPay, PI-SPI, and being paid over Mojaloop.
test_the_rails_of_the_region_pay_once_and_book_what_comes_in() {
  PYTHONPATH=$SETTLED_SOURCE/tests/install/controls python3 -B "$SETTLED_SOURCE/tests/install/rails/rails.py"
}

test_the_float_at_pawapay_follows_its_statements() {
  PYTHONPATH=$SETTLED_SOURCE/tests/install/controls python3 -B "$SETTLED_SOURCE/tests/install/rails/pawapay_statements.py"
}
