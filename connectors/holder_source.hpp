// A rail that tells whose wallet a number is.
#pragma once

#include "domain/party.hpp"

#include <chrono>
#include <functional>
#include <optional>

namespace settled {

inline constexpr std::chrono::seconds holder_answer_max{5};

class HolderSource {
 public:
  /// Gets an empty name if the rail has none, and nothing if it has failed.
  using Told = std::function<void(std::optional<std::string>)>;

  virtual ~HolderSource() = default;
  /// Moves no money, and does not block.
  virtual void ask_holder(const Party& wallet, Told told) = 0;
};

}  // namespace settled
