#include "api/front/answer_maker.hpp"

namespace settled {

AnswerMaker::behavior_type answer_maker(AnswerMaker::pointer) {
  return {[](const MakeAnswer& wanted) { guarded(wanted.requester, wanted.make); }};
}

}  // namespace settled
