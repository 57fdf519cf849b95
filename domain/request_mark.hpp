// How a request that creates something is recognised when it comes again. The new object's id carries a
// digest of the request in the place of random bits. So the object is its own receipt, durable in the same
// commit, and neither the request nor a secret of its answer is stored.
#pragma once
#include "domain/digest.hpp"
#include "domain/ids.hpp"

#include <algorithm>
#include <span>

namespace settled {

class RequestMark {
 public:
  /// The mark of a request without an Idempotency-Key. It is on no id.
  RequestMark() = default;
  explicit RequestMark(const Digest& request) : given_(true) {
    std::ranges::copy_n(request.begin(), size, bytes_.begin());
    bytes_[0] = static_cast<std::uint8_t>((bytes_[0] & 0x3F) | 0x80);  // the variant of a UUID
  }
  explicit operator bool() const { return given_; }
  std::span<const std::uint8_t> bytes() const { return bytes_; }

  /// The id keeps its time, so lists keep their order.
  Uuid put_on(Uuid id) const {
    if (given_) std::ranges::copy(bytes_, id.bytes.end() - size);
    return id;
  }
  bool is_on(const Uuid& id) const { return given_ && put_on(id) == id; }

 private:
  static constexpr int size = 8;
  std::array<std::uint8_t, size> bytes_{};
  bool given_ = false;
};

}  // namespace settled
