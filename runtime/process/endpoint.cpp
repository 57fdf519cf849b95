#include "runtime/process/endpoint.hpp"

#include "runtime/process/data_folder.hpp"

#include <nlohmann/json.hpp>

#include <cstdio>
#include <fcntl.h>
#include <unistd.h>

namespace settled {

void write_endpoint(const std::filesystem::path& data_dir, const Endpoint& endpoint) {
  const auto or_null = [](const std::string& text) {
    return text.empty() ? nlohmann::json() : nlohmann::json(text);
  };
  const auto text = nlohmann::json{{"http", endpoint.http},
                                   {"certificate", or_null(endpoint.certificate)},
                                   {"grpc", or_null(endpoint.grpc)},
                                   {"sandbox", or_null(endpoint.sandbox)},
                                   {"database_url", or_null(endpoint.database_url)},
                                   {"api_key", or_null(endpoint.api_key)},
                                   {"approver_key", or_null(endpoint.approver_key)},
                                   {"pid", ::getpid()}}
                        .dump(2) +
                    '\n';
  const auto part = data_dir / "endpoint.json.part";
  ::unlink(part.c_str());  // an old file would keep its own permissions
  const int fd = ::open(part.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
  if (fd < 0) throw CannotWrite(part);
  if (::write(fd, text.data(), text.size()) != static_cast<ssize_t>(text.size())) {
    const CannotWrite why(part);
    ::close(fd);
    throw why;
  }
  ::close(fd);
  if (::rename(part.c_str(), (data_dir / "endpoint.json").c_str()) != 0)
    throw CannotWrite(data_dir / "endpoint.json");
}

void remove_endpoint(const std::filesystem::path& data_dir) {
  std::error_code ignored;
  std::filesystem::remove(data_dir / "endpoint.json", ignored);
}
}  // namespace settled
