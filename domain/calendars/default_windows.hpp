// The settlement windows and calendars of a new installation. Operators change them in the database. Every
// date that is marked provisional must be checked when it is announced.
#pragma once
#include "domain/calendars/window.hpp"

#include <vector>

namespace settled {
/// "UEMOA", "Ghana", "TARGET", "Federal Reserve".
std::vector<Calendar> default_calendars();
/// XOF, GHS, EUR and USD, each for every method.
std::vector<WindowDefinition> default_windows();
}  // namespace settled
