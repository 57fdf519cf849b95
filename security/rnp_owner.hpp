// The handles of librnp.
#pragma once

#include <rnp/rnp.h>

namespace settled {

/// Owns what a function of librnp writes to `handle`.
template <class Handle, auto Destroy>
struct RnpOwner {
  RnpOwner() = default;
  ~RnpOwner() {
    if (handle) Destroy(handle);
  }
  RnpOwner(const RnpOwner&) = delete;
  RnpOwner& operator=(const RnpOwner&) = delete;

  Handle handle = nullptr;
};
using RnpInput = RnpOwner<rnp_input_t, rnp_input_destroy>;
using RnpOutput = RnpOwner<rnp_output_t, rnp_output_destroy>;

}  // namespace settled
