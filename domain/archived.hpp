// The one answer about what has left for the archive.
#pragma once
#include "domain/refusal.hpp"
#include "text/catalogue/history.hpp"

namespace settled {

inline Refusal in_the_archive() {
  return {Errc::archived, "", say_history("in_archive"), say_history("ask_for_archive")};
}

}  // namespace settled
