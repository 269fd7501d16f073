// Asks for the values that the config does not contain, and lists the answers in use.
import { html, nothing, type TemplateResult } from 'lit';
import { repeat } from 'lit/directives/repeat.js';
import type { Consequence, OpenQuestion } from '../../core/types/config.ts';
import { plainDigits } from '../../ui/shell/typed-number.ts';
import { ruleTitle, type View } from './view.ts';

function consequence(view: View, { answer, rules, threshold }: Consequence): TemplateResult {
  const { when } = view.words.questions;
  const compared = (kind: 'more' | 'less') => (threshold === null ? when.depending : when[kind](view.format.duration(threshold)));
  const condition = answer === 'yes' || answer === 'no' ? when[answer] : compared(answer);
  return html`<p class="note">${condition} ${rules.map((id) => ruleTitle(view, id)).join(', ')}</p>`;
}

function question(view: View, { answer_id: id, kind, consequences }: OpenQuestion, index: number): TemplateResult {
  const { session, messages } = view;
  const words = view.words.questions;
  const text = `${session.queue?.name}: ${messages?.questions[session.queueIndex]?.[index]}`;
  // No answer would help, and the text says why.
  if (id === undefined) return html`<p class="caution">${text}</p>`;
  const answer = (value: number) => session.update({ answers: { ...session.project.answers, [id]: value } });
  const submit = (event: Event) => {
    event.preventDefault();
    const form = event.currentTarget as HTMLFormElement;
    const [input, error] = [form.querySelector('input'), form.querySelector('.problem')];
    const digits = plainDigits(input?.value ?? '');
    const isValid = /^\d{1,12}$/.test(digits);
    input?.setAttribute('aria-invalid', String(!isValid));
    error?.toggleAttribute('hidden', isValid);
    if (isValid) answer(Number(digits));
  };
  const yesOrNo = html`<div class="buttons">
    <button @click=${() => answer(1)}>${words.yes}</button><button @click=${() => answer(0)}>${words.no}</button>
  </div>`;
  const number = html`<form class="buttons" @submit=${submit}>
    <span class="field"><input inputmode="numeric" size="12" autocomplete="off" aria-labelledby="question-${index}" /></span>
    <button>${words.submit}</button>
    <p class="problem" role="alert" hidden>${words.invalid}</p>
  </form>`;
  return html`<fieldset>
    <legend id="question-${index}">${text}</legend>
    ${kind === 'truth' ? yesOrNo : number}${consequences.map((it) => consequence(view, it))}
  </fieldset>`;
}

export function questionPanel(view: View): TemplateResult | undefined {
  const { session } = view;
  const words = view.words.questions;
  const questions = session.queue?.questions ?? [];
  const answers = Object.entries(session.project.answers).map(([id, value]) => `${id}=${value}`);
  if (questions.length + answers.length === 0) return undefined;
  const open = repeat(
    questions,
    ({ id, answer_id }) => answer_id ?? id,
    (it, index) => question(view, it, index),
  );
  const given = html`<header>
    <p>${words.given} <code>${answers.join(', ')}</code></p>
    <button @click=${() => session.update({ answers: {} })}>${words.clear}</button>
  </header>`;
  return html`<section class="card ask" aria-label=${words.title}>
    <h2>${words.title}</h2>
    ${open}${answers.length > 0 ? given : nothing}
  </section>`;
}
