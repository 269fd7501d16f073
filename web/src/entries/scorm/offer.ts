// Asks whether to add the codes that this browser has and the platform's record lacks.
import type { ScormWords } from '../../site/scorm/texts.ts';
import { create, setText } from './elements.ts';

/** Returns a function that shows the question for a number of codes, or removes it for none. */
export function offerNotice(container: Element, answer: (isAccepted: boolean) => void): (count: number, words: ScormWords) => void {
  const notice = create('section', { className: 'warning offer' });
  const question = create('p', { role: 'status' });
  const [accept, refuse] = [create('button', { onclick: () => answer(true) }), create('button', { onclick: () => answer(false) })];
  const buttons = create('div');
  buttons.append(accept, refuse);
  notice.append(question, buttons);
  return (count, { offer }) => {
    setText(question, offer.question(count));
    setText(accept, offer.accept);
    setText(refuse, offer.refuse);
    if (count === 0) notice.remove();
    else if (!notice.isConnected) container.append(notice);
  };
}
