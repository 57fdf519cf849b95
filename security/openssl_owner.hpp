// Owns an object of OpenSSL, or of another C library: OpensslOwner<X509, X509_free>.
#pragma once
#include <memory>

namespace settled {

template <auto release>
struct OpensslRelease {
  template <class T>
  void operator()(T* one) const {
    release(one);
  }
};
template <class T, auto release>
using OpensslOwner = std::unique_ptr<T, OpensslRelease<release>>;

}  // namespace settled
