// The recap: each case's rule, with the learner's first choice.
import { type CSSResult, css, html, nothing, type TemplateResult } from 'lit';
import { withoutMarks } from '../../../../ui/picture/cast.ts';
import { icon } from '../../../../ui/shell/icon.ts';
import { keepInView } from '../../../../ui/shell/stop-layout.ts';
import { FIRST_CASE } from '../../navigation/menu.ts';
import { cases, mainCases } from './cases.ts';
import { deadLetter } from './decisions.ts';
import { type Choice, savedFirstFix } from './progress.ts';
import type { CasesText } from './words.en.ts';

export const recapStyles: CSSResult = css`
  .recap h3 {
    scroll-margin-block-start: 2rem;
  }
  .recap ol {
    display: grid;
    gap: 0.75rem;
    max-width: 54rem;
    margin: 0.75rem 0 0;
    padding: 0;
    font-size: clamp(0.85rem, 1.5cqi, 1rem);
  }
  .recap li {
    display: grid;
    grid-template-columns: 52px 1fr;
    gap: 0.75rem;
    align-items: center;
  }
  @container (width < 480px) {
    .run:not(.on-site) .recap {
      padding: var(--space-2);
      line-height: 1.5;
      &:lang(en) {
        line-height: 1.35;
      }
      & :is(ol, li) {
        gap: var(--space-2);
      }
      & li {
        grid-template-columns: 44px 1fr;
      }
    }
  }
  button.case {
    display: flex;
    align-items: center;
    justify-content: center;
    padding: 0;
  }
  button.case.correct {
    color: var(--pass);
    background: var(--pass-soft);
  }
  button.case:is(.unsafe, .needless, .wrong) {
    background: var(--aside-soft);
    border-color: var(--aside);
  }
  .recap .missed {
    margin-inline-end: var(--space-2);
    font-weight: 700;
    color: color-mix(in srgb, var(--aside) 75%, var(--ink));
  }
`;

const TICK = 'M6 12.5l4 4L18 8';

type Answers = ReadonlyMap<string, Choice>;

type Grade = keyof CasesText['grades'];

/** Case 1, as it is stored and listed. */
export const firstCase = { name: 'dead_letter', anchor: FIRST_CASE, correct: 'redrive' } as const;

export function gradeOf({ name, correct }: { name: string; correct: Choice }, answers: Answers): Grade {
  const fix = name === firstCase.name ? savedFirstFix() : undefined;
  if (fix) return fix === deadLetter.right ? 'correct' : 'wrong';
  const choice = answers.get(name);
  if (!choice) return 'open';
  if (choice === correct) return 'correct';
  return choice === 'hold' ? 'needless' : 'unsafe';
}

/** Lists the six cases, and any other that was answered. */
export function recap(answers: Answers, words: CasesText, open: (anchor: string) => void): TemplateResult {
  const listed = [firstCase, ...cases.filter((it) => mainCases.includes(it) || answers.has(it.name))];
  const rows = listed.map((it, index) => {
    const grade = gradeOf(it, answers);
    const [topic, rule] = (it.name === firstCase.name ? words.firstTakeaway : words.cases[it.name].takeaway).map(withoutMarks);
    const label = `${index + 1}. ${topic} (${words.grades[grade]})`;
    return html`<li>
      <button class="case ${grade}" aria-label=${label} title=${label} @click=${() => open(it.anchor)}>
        ${index + 1}${grade === 'correct' ? icon(TICK) : nothing}
      </button>
      <span>${grade === 'open' || grade === 'correct' ? nothing : html`<span class="missed">${words.missed}</span> `}<b>${topic}</b> ${rule}</span>
    </li>`;
  });
  return html`<section class="card recap"><h3 ${keepInView()}>${words.rule}</h3><ol>${rows}</ol></section>`;
}

export function score(answers: Answers, words: CasesText): string {
  const grades = [firstCase, ...cases].map((it) => gradeOf(it, answers));
  const count = (wanted: Grade) => grades.filter((grade) => grade === wanted).length;
  return words.score(count('correct'), grades.length - count('open'), count('unsafe'), count('needless'));
}
