// What a poll's count may have wrong, and the lists in which the teacher counts an answer or leaves it out.
import { html, nothing, type TemplateResult } from 'lit';
import { checkbox } from '../../ui/controls.ts';
import { fold } from '../../ui/fold.ts';
import type { ListedAnswer, Review } from './class-client.ts';
import type { ClassText } from './words.en.ts';

type Decide = (key: string, counts: boolean) => void;

/** The sentences that follow the number of answers. */
export function reviewSummary(review: Review, words: ClassText): unknown[] {
  const sentence = (count: number, text: (count: number) => string) =>
    count > 0 ? html`<span class="caveat">${text(count)}</span> ` : nothing;
  return [
    sentence(review.counted_without_name, words.unnamedAnswers),
    sentence(review.counted_with_similar_name, words.similarAnswers),
    sentence(review.not_counted, words.notCounted),
  ];
}

function reasonText({ reason }: ListedAnswer, words: ClassText): string {
  switch (reason.kind) {
    case 'no_name':
      return words.unnamed;
    case 'same_first_word':
    case 'similar_name':
      return words.reasons.similarName(reason.earlier);
    case 'same_name':
      return words.reasons.sameName(reason.earlier);
    case 'same_line':
      return words.reasons.sameLine;
    case 'quotation':
      return words.reasons.quotation;
  }
}

export function reviewLists({ possible_repeats, left_out }: Review, decide: Decide, words: ClassText): TemplateResult {
  const option = (answer: ListedAnswer) =>
    checkbox(
      words.listedAnswer(answer.line, reasonText(answer, words)),
      answer.is_counted,
      (counts) => decide(answer.key, counts),
      answer.text,
    );
  const list = (answers: ListedAnswer[], title: string, lead: string) => {
    if (answers.length === 0) return nothing;
    return fold(
      title,
      html`<p class="note">${lead}</p><div class="listed-answers" role="group" aria-label=${title}>${answers.map(option)}</div>`,
    );
  };
  return html`${list(possible_repeats, words.possibleRepeats(possible_repeats.length), words.possibleRepeatsLead)}
    ${list(left_out, words.uncountedAnswers(left_out.length), words.uncountedAnswersLead)}`;
}
