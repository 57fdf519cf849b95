#include "text/catalogues.hpp"

#include "text/catalogue.hpp"
#include "text/catalogue_bulk.hpp"
#include "text/catalogue_controls.hpp"
#include "text/catalogue_ctl.hpp"
#include "text/catalogue_files.hpp"
#include "text/catalogue_hub.hpp"
#include "text/catalogue_payments.hpp"
#include "text/catalogue_rails.hpp"
#include "text/catalogue_risk.hpp"
#include "text/catalogue_titles.hpp"

namespace settled {

std::span<const std::span<const Phrase>> catalogues() {
  static constexpr std::array<std::span<const Phrase>, 10> all{
      catalogue,     payment_catalogue, risk_catalogue,    bulk_catalogue, hub_catalogue,
      ctl_catalogue, title_catalogue,   control_catalogue, rail_catalogue, file_catalogue};
  return all;
}

}  // namespace settled
