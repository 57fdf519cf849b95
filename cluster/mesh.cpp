#include "cluster/mesh.hpp"

#include "cluster/dial.hpp"
#include "cluster/link.hpp"
#include "messages/transport/local.hpp"
#include "security/tls.hpp"
#include "telemetry/log.hpp"

#include <caf/actor_system_config.hpp>
#include <caf/event_based_actor.hpp>
#include <caf/io/broker.hpp>
#include <caf/io/middleman.hpp>
#include <caf/io/network/default_multiplexer.hpp>
#include <caf/send.hpp>

#include <algorithm>

namespace settled {
using namespace std::chrono_literals;

struct MeshWork {
  std::function<void()> run;
};

class Mesh::Broker {
 public:
  Broker(OwnerGate& gate, const MeshSettings& settings)
      : gate_(gate),
        settings_(settings),
        context_(peer_identity(settings.tls).context),
        forwarder_(outlet(), gate, settings.forwarding),
        receiver_(outlet(), gate, settings.receiving, std::bind_front(&Broker::aside, this)) {}

  void start(caf::actor_system& system) {
    const auto port = caf::io::network::new_tcp_acceptor_impl(settings_.port, settings_.host.c_str(), true);
    if (!port)
      throw std::runtime_error("the cluster's port " + std::to_string(settings_.port) +
                               " cannot be opened on " + settings_.host + ": " + system.render(port.error()) +
                               ". Look at cluster.address and cluster.listen_host.");
    handle_ = system.middleman().spawn_broker([this](caf::io::broker* self) { return behaviour(self); });
    post([this, socket = *port] {
      self_->add_doorman(socket);
      tick();
    });
  }

  void stop() {
    post([this] {
      roster_ = {};
      // In the multiplexer's next turn, because a link may have opened in this one (see `open`).
      self_->backend().post([this] { post([this] { close_and_quit(); }); });
    });
  }

  // From any thread.

  void post(std::function<void()> work) const { caf::anon_send(handle_, MeshWork{std::move(work)}); }
  MeshStatus status() const {
    const std::lock_guard lock(mutex_);
    return status_;
  }

  // On the actor's thread.

  void know(const MeshRoster& roster) { roster_ = roster; }
  void add(Request request, Responder responder) { forwarder_.add(std::move(request), std::move(responder)); }
  void stop_waiting() { settings_.wait_max = 0ms; }
  void send_heartbeats() {
    auto heartbeat = settings_.own_heartbeat();
    heartbeat.term = gate_.term();
    for (auto& [id, link] : links_)
      if (link.talk.is_trusted()) link.talk.send(heartbeat);
  }

 private:
  static constexpr auto tick_every = 500ms;
  /// Connections without a Hello. The oldest gives way to a new one.
  static constexpr std::ptrdiff_t strangers_max = 64;

  struct Link {
    caf::io::connection_handle socket;
    std::string address;
    bool dialled = false;
    NodeLink talk;
    /// Counted in ticks, so that our own pause is not taken for the peer's silence.
    std::chrono::milliseconds silent{0};
    std::int64_t term = 0;  // of its last heartbeat
  };

  wire::Outlet outlet() {
    return {[this](wire::LinkId id, wire::Message message) {
              if (const auto at = links_.find(id); at != links_.end())
                at->second.talk.send(std::move(message));
            },
            [this](std::function<void()> work) { post(std::move(work)); }};
  }

  /// A broker that ends keeps its mail, so mail from itself would keep it. `delayed_anon_send` names a
  /// sender.
  void post_after(std::chrono::milliseconds pause, std::function<void()> work) {
    auto& clock = self_->clock();
    clock.schedule_message(
        clock.now() + pause, caf::actor_cast<caf::strong_actor_ptr>(handle_),
        make_mailbox_element(nullptr, caf::make_message_id(), {}, MeshWork{std::move(work)}));
  }

  void close_and_quit() {
    while (!links_.empty()) drop(links_.begin()->first);
    // The multiplexer must first write their last bytes.
    post_after(100ms, [this] {
      forwarder_.turn_away(Forwarder::Time::max());
      self_->quit();
    });
  }

  void aside(const std::function<void()>& work) {
    self_->system().spawn<caf::detached>([work] { work(); });
  }

  caf::behavior behaviour(caf::io::broker* self) {
    self_ = self;
    self->attach_functor([this](const caf::error& why) {
      if (why) settings_.on_failure();
    });
    return {[this](const MeshWork& work) {
              work.run();
              flush_soon();
            },
            [this](const caf::io::new_connection_msg& accepted) {
              open(accepted.handle, self_->remote_addr(accepted.handle), false);
            },
            [this](const caf::io::new_data_msg& data) {
              if (const auto id = link_of(data.handle)) read(id, {data.buf.data(), data.buf.size()});
              flush_soon();
            },
            [this](const caf::io::connection_closed_msg& closed) {
              if (const auto id = link_of(closed.handle)) forget(id);
              flush_soon();
            },
            [this](const caf::io::acceptor_closed_msg&) { self_->quit(caf::sec::cannot_open_port); },
            [this](caf::flush_atom) { flush(); }};
  }

  wire::LinkId link_of(caf::io::connection_handle socket) const {
    const auto at =
        std::ranges::find_if(links_, [&](const auto& one) { return one.second.socket == socket; });
    return at == links_.end() ? 0 : at->first;
  }

  void open(caf::io::connection_handle socket, const std::string& address, bool dialled) {
    const auto is_stranger = [](const auto& one) {
      return !one.second.dialled && !one.second.talk.is_trusted();
    };
    if (std::ranges::count_if(links_, is_stranger) >= strangers_max)
      drop(std::ranges::find_if(links_, is_stranger)->first);
    end_if_stuck(static_cast<int>(socket.id()));
    links_.emplace(++last_link_,
                   Link{socket,
                        address,
                        dialled,
                        {{context_.get(), dialled ? TlsChannel::Side::client : TlsChannel::Side::server},
                         {.installation = roster_.installation, .node = settings_.name}}});
    // CAF never frees a socket that begins and ends to read in one turn.
    if (roster_.installation.empty()) return drop(last_link_);
    self_->configure_read(socket, caf::io::receive_policy::at_most(64 << 10));
  }

  void read(wire::LinkId id, std::string_view bytes) {
    Link& link = links_.at(id);
    std::vector<wire::Message> messages;
    try {
      messages = link.talk.receive(bytes);
    } catch (const std::runtime_error& why) {
      return refuse(id, why.what());
    }
    if (link.talk.is_trusted()) link.silent = 0ms;
    for (auto& message : messages) {
      if (std::holds_alternative<wire::Hello>(message)) send_heartbeats();
      if (std::holds_alternative<wire::Returned>(message)) link.term = 0;
      if (const auto* heartbeat = std::get_if<wire::Heartbeat>(&message); heartbeat && link.dialled) {
        link.term = heartbeat->term;
        if (link.term != 0) settings_.on_owners_heartbeat(*heartbeat);
      }
      if (link.dialled)
        forwarder_.receive(id, message);
      else
        receiver_.receive(id, message);
    }
  }

  void refuse(wire::LinkId id, const std::string& why) {
    const Link& link = links_.at(id);
    if (link.dialled) refusals_[link.address] = why;
    constexpr std::size_t lines_max = 100;  // a minute: strangers can cause them
    if (logged_.size() < lines_max && logged_.insert(link.address + why).second)
      log_warning("node_refused", {{"address", link.address}, {"why", why}});
    drop(id);
  }

  void drop(wire::LinkId id) {
    write(links_.at(id));
    self_->close(links_.at(id).socket);
    forget(id);
  }

  void forget(wire::LinkId id) {
    if (const Link& link = links_.at(id); link.dialled) {
      if (link.talk.is_trusted())
        log_info("link_closed", {{"address", link.address}, {"silent_ms", link.silent.count()}});
      dialled_.erase(link.address);
    }
    links_.erase(id);
    forwarder_.link_lost(id);
    receiver_.link_lost(id);
  }

  void write(Link& link) {
    const auto bytes = link.talk.take_output();
    if (bytes.empty()) return;
    self_->write(link.socket, bytes.size(), bytes.data());
    self_->flush(link.socket);
  }

  /// After the messages that are in the mailbox now, so that they share a write.
  void flush_soon() {
    if (!std::exchange(flush_is_due_, true)) caf::anon_send(handle_, caf::flush_atom::value);
  }

  void flush() {
    flush_is_due_ = false;
    const auto owner = owners_link();
    const auto now = std::chrono::steady_clock::now();
    const bool reached = owner != 0 || gate_.term() != 0;
    if (reached) reached_at_ = now;
    const bool hopeful = now - reached_at_ <= settings_.wait_max;
    forwarder_.pass_on(owner);
    forwarder_.turn_away(hopeful ? now - settings_.wait_max : Forwarder::Time::max());
    for (auto& [id, link] : links_) write(link);
    const bool has_peers =
        std::ranges::any_of(links_, [](const auto& one) { return one.second.talk.is_trusted(); });
    if (has_peers) refusals_.clear();
    const std::lock_guard lock(mutex_);
    status_ = {has_peers, reached, reached || (status_.had_owner && hopeful),
               owner == 0 ? 0 : links_.at(owner).term,
               refusals_.empty() ? "" : refusals_.begin()->first + ": " + refusals_.begin()->second};
  }

  wire::LinkId owners_link() const {
    wire::LinkId owner = 0;
    auto term = std::max<std::int64_t>(roster_.term, 1);
    for (const auto& [id, link] : links_)
      if (link.term >= term) std::tie(owner, term) = std::pair(id, link.term);
    return owner;
  }

  void tick() {
    post_after(tick_every, [this] { tick(); });
    for (auto at = links_.begin(); at != links_.end();)
      if (auto& [id, link] = *at++; (link.silent += tick_every) > settings_.silence_max) drop(id);
    send_heartbeats();
    std::erase_if(refusals_,
                  [this](const auto& one) { return std::ranges::count(roster_.others, one.first) == 0; });
    for (const auto& address : roster_.others)
      if (!roster_.installation.empty() && dialled_.insert(address).second) begin_to_dial(address);
    if (++ticks_ % (1min / tick_every) != 0) return;
    logged_.clear();
    try {
      context_ = peer_identity(settings_.tls).context;
    } catch (const WrongTlsFile& wrong) {
      log_warning("node_certificate_not_renewed", {{"why", wrong.what()}});
    }
  }

  void begin_to_dial(const std::string& address) {
    aside([this, address] {
      post([this, address, socket = dial(address)] {
        if (socket >= 0) return open(self_->add_scribe(socket), address, true);
        dialled_.erase(address);
      });
    });
  }

  OwnerGate& gate_;
  MeshSettings settings_;
  std::shared_ptr<ssl_ctx_st> context_;
  caf::actor handle_;
  caf::io::broker* self_ = nullptr;
  Forwarder forwarder_;
  Receiver receiver_;
  MeshRoster roster_;
  std::map<wire::LinkId, Link> links_;
  wire::LinkId last_link_ = 0;
  std::set<std::string> dialled_;                // or being dialled
  std::map<std::string, std::string> refusals_;  // by address
  std::set<std::string> logged_;
  Forwarder::Time reached_at_ = std::chrono::steady_clock::now();
  std::int64_t ticks_ = 0;
  bool flush_is_due_ = false;
  mutable std::mutex mutex_;
  MeshStatus status_;
};

struct Mesh::Impl {
  struct Networked : caf::actor_system_config {
    Networked() {
      // The broker runs on the multiplexer's thread. The others shall sleep.
      set("scheduler.policy", caf::atom("sharing"));
      set("scheduler.max-threads", std::size_t{1});
      load<caf::io::middleman>();
    }
  };

  Impl(OwnerGate& gate, const MeshSettings& settings) : broker(gate, settings) {}

  Networked config;
  caf::actor_system system{config};
  Broker broker;
};

Mesh::Mesh(OwnerGate& gate, const MeshSettings& settings) : impl_(std::make_unique<Impl>(gate, settings)) {
  impl_->broker.start(impl_->system);
}

Mesh::~Mesh() {
  impl_->broker.stop();
  impl_->system.await_all_actors_done();
}

void Mesh::know(const MeshRoster& roster) {
  impl_->broker.post([&broker = impl_->broker, roster] { broker.know(roster); });
}
void Mesh::gate_changed() {
  impl_->broker.post([&broker = impl_->broker] { broker.send_heartbeats(); });
}
void Mesh::stop_waiting() {
  impl_->broker.post([&broker = impl_->broker] { broker.stop_waiting(); });
}
MeshStatus Mesh::status() const { return impl_->broker.status(); }

void Mesh::submit(Request request, Responder responder) {
  impl_->broker.post(
      [&broker = impl_->broker, request = std::move(request), responder = std::move(responder)]() mutable {
        broker.add(std::move(request), std::move(responder));
      });
}
}  // namespace settled
