#include "runtime/supervision/actor_tree.hpp"

#include "runtime/supervision/supervisor.hpp"
#include "telemetry/log.hpp"
#include "text/catalogue/banks/rails.hpp"
#include "text/encoding/utf8.hpp"

#include <caf/send.hpp>

#include <algorithm>

namespace settled {
namespace {
ActorsFound no_actor(const std::string& name) {
  return {.refusal = {Errc::not_found, "path:id", say_rail("no_actor", excerpt(name)), say_rail("an_actor")}};
}
}  // namespace

ActorTree::Node* ActorTree::find(const std::string& name) {
  const auto at =
      std::find_if(nodes_.begin(), nodes_.end(), [&](const Node& one) { return one.view.name == name; });
  return at == nodes_.end() ? nullptr : &*at;
}

void ActorTree::add(ActorView actor) {
  const std::lock_guard lock(mutex_);
  nodes_.push_back({std::move(actor)});
}

void ActorTree::set_slot(const std::string& name, caf::actor slot) {
  const std::lock_guard lock(mutex_);
  if (Node* node = find(name)) node->slot = std::move(slot);
}

void ActorTree::remove(const std::string& name) {
  const std::lock_guard lock(mutex_);
  std::erase_if(nodes_, [&](const Node& one) { return one.view.name == name; });
}

void ActorTree::clear() {
  const std::lock_guard lock(mutex_);
  nodes_.clear();
}

void ActorTree::started(const std::string& name) {
  const std::lock_guard lock(mutex_);
  if (Node* node = find(name)) node->view.state = ActorView::State::running;
}

void ActorTree::failed(const std::string& name, const std::string& why, bool given_up) {
  const std::lock_guard lock(mutex_);
  Node* node = find(name);
  if (!node) return;
  ActorView& view = node->view;
  ++(given_up ? view.given_up : view.restarts);
  view.last_error = why;
  view.last_error_at = clock_();
  // The other actors of a shared row go on.
  if (view.parent.empty()) view.state = given_up ? ActorView::State::parked : ActorView::State::restarting;
}

std::vector<ActorView> ActorTree::all() const {
  const std::lock_guard lock(mutex_);
  std::vector<ActorView> views;
  for (const Node& top : nodes_) {
    if (!top.view.parent.empty()) continue;
    views.push_back(top.view);
    for (const Node& child : nodes_)
      if (child.view.parent == top.view.name) views.push_back(child.view);
  }
  return views;
}

std::vector<std::string> ActorTree::parked() const {
  const std::lock_guard lock(mutex_);
  std::vector<std::string> names;
  for (const Node& node : nodes_)
    if (node.view.state == ActorView::State::parked) names.push_back(node.view.name);
  return names;
}

ActorsFound ActorTree::restart(const std::string& name) {
  const std::lock_guard lock(mutex_);
  Node* node = find(name);
  if (!node) return no_actor(name);
  if (node->view.state != ActorView::State::parked)
    return {.refusal = {Errc::illegal_transition, "path:id", say_rail("actor_not_parked", name),
                        say_rail("a_parked_actor")}};
  node->view.state = ActorView::State::restarting;
  wake(node->slot);
  return {{node->view}};
}

ActorsFound ActorTree::kill(const std::string& name) {
  const std::lock_guard lock(mutex_);
  const Node* node = find(name);
  if (!node) return no_actor(name);
  if (node->view.parent.empty())
    kill_child(node->slot);
  else
    caf::anon_send(find(node->view.parent)->slot, KillOneChild{});
  return {{node->view}};
}

SupervisorActor::behavior_type supervisor(SupervisorActor::pointer, ActorTree* tree, bool may_kill) {
  return {
      [=](const ReadActors&) { return ActorsFound{tree->all()}; },
      [=](const RestartActor& request) {
        auto found = tree->restart(request.name);
        if (!found.actors.empty())
          log_info("actor_unparked", {{"actor", request.name}, {"by", request.client}});
        return found;
      },
      [=](const KillActor& request) {
        if (!may_kill)
          return ActorsFound{.refusal = {Errc::forbidden, "path:id", say_rail("no_kill_in_production")}};
        auto found = tree->kill(request.name);
        if (!found.actors.empty())
          log_warning("actor_killed", {{"actor", request.name}, {"by", request.client}});
        return found;
      },
  };
}

}  // namespace settled
