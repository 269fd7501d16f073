// Predictions in the lab's words: what may be chosen, and what is said to it once the move has answered.
import type { ProspectView, View } from '../../../../core/view.ts';
import type { Announcement } from '../../../../ui/answer.ts';
import type { Option } from '../../../../ui/question.ts';
import type { ToolsText } from '../../../../ui/text/tools.ts';
import type { Last } from '../result/result.ts';
import { answerCode } from '../result/code.ts';
import { stopped } from '../result/refusal.ts';

/** The prospects as options of a question; `choose` takes the learner's. */
export const optionsOf = (prospects: ProspectView[], choose: (said: ProspectView) => void, text: ToolsText): Option[] =>
  prospects.map((prospect) => ({ code: answerCode(prospect.answer), meaning: meaning(prospect, text), choose: () => choose(prospect) }));

/** What an answer says, beside its code. */
function meaning({ answer }: ProspectView, text: ToolsText): string {
  if (typeof answer === 'string' || 'refused' in answer) return '';
  if ('moved' in answer) return text.states[answer.moved];
  if ('unchanged' in answer) return text.prediction.unchanged;
  return text.answer.heldAt[answer.held.at];
}

/** What is said to a prediction once the move has answered. */
export const graded = (said: ProspectView, last: Last, view: View, text: ToolsText): NonNullable<Announcement['graded']> => ({
  right: said.right,
  words: gradedWords(said, typeof last === 'object' && 'held' in last, view, text),
});

function gradedWords(said: ProspectView, held: boolean, view: View, text: ToolsText): string {
  const words = { ...text.predict, ...text.prediction };
  if (said.right) return words.right;
  const code = answerCode(said.answer);
  // Where no gate was asked none decided.
  const decider = held ? stopped(view, text) : '';
  const parts = [words.wrong(code)];
  if (decider) parts.push(words.decided(decider));
  parts.push(said.turns === null ? words.never(code) : words.under(code, said.turns.map(text.timeline.done).join(', ')));
  return parts.join(' ');
}
