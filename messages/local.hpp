// Messages never leave this process. So CAF does not need to know how to write them as bytes
// (docs/decisions/actors.md).
#pragma once
#include <caf/allowed_unsafe_message_type.hpp>

#include <type_traits>
#include <utility>

namespace settled {
/// The compiler finds this function only for types of this namespace.
template <class T>
std::is_aggregate<T> is_local_message(const T&);
}  // namespace settled

/// So every plain struct of `settled` can be a message, without a declaration of its own.
template <class T>
requires(decltype(is_local_message(
    std::declval<const T&>()))::value) struct caf::allowed_unsafe_message_type<T> : std::true_type {
};
