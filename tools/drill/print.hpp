// The drill's output: progress, a table at the end, and all that is needed to repeat a failure.
#pragma once
#include "tools/drill/options.hpp"
#include "tools/drill/rounds.hpp"

namespace settled::drill {

/// One line that is redrawn on a terminal. Elsewhere it prints nothing.
class Progress {
 public:
  explicit Progress(const Options& options);
  void round_done(int round, const Tally& tally);
  void end();

 private:
  const Options& options_;
  bool shown_;
};

void print_result(const Options& options, const Tally& tally, const Failure* failure);

}  // namespace settled::drill
