// A group's failed attempt in the sequence picture, with the lines of the log that it is drawn from.

import { html, type TemplateResult } from 'lit';
import type { CardAttempt, Clue, PlannedWrite } from '../../../core/types/incident.ts';
import { sequenceDiagram } from '../../../ui/picture/sequence/diagram.ts';
import type { SequenceActor, SequenceStep } from '../../../ui/picture/sequence/model.ts';
import { note, record, type Thing } from '../../../ui/picture/sequence/things.ts';
import { type DrillContext, hasTranscripts } from '../context.ts';
import { meaningOf } from '../meaning.ts';
import { jobOf, providerDrawing } from '../providers.ts';
import { cardTexts } from './words.en.ts';

type Step = SequenceStep<'consumer' | 'provider'>;

const CALL = { from: 'consumer', to: 'provider' } as const;
const REPLY = { from: 'provider', to: 'consumer' } as const;

function effectOf(messageType: string, done: string): Thing {
  const job = jobOf(messageType);
  if (job === 'bank') return { kind: 'coin', text: done };
  return job === 'courier' ? { kind: 'parcel', text: done } : record(done);
}

function callSteps({ failure, error }: CardAttempt, messageType: string, { language }: DrillContext): Step[] {
  const words = cardTexts[language];
  const label = words.calls[messageType] ?? meaningOf(messageType, language);
  const exception: Step = { from: 'consumer', fault: 'crash', label: error };
  switch (failure) {
    case 'before_call':
      return [exception];
    case 'timeout':
      return [
        { ...CALL, label, lands: note('?', 'partial') },
        { ...REPLY, label: words.noReply, line: 'lost', tone: 'partial' },
      ];
    case 'after_call':
      return [{ ...CALL, label, lands: effectOf(messageType, words.done) }, { ...REPLY, label: words.reply, line: 'reply' }, exception];
  }
}

function writeStep({ tool, state }: PlannedWrite, { language }: DrillContext): Step {
  const label = meaningOf(tool, language);
  const result = cardTexts[language].writes[state];
  if (state === 'not_reached') return { from: 'provider', label, lands: { ...record(result), state: 'missing' } };
  return { ...CALL, label, lands: state === 'saved' ? record(result) : note(result, 'partial') };
}

/** The line that shows a clue: the call, or else the error that came in its place. */
function isClueLine(line: string, { error }: CardAttempt, clue: Clue | undefined): boolean {
  if (clue === 'reply') return line.startsWith('<-');
  if (clue === 'no_reply' || clue === 'other_account') return line.startsWith('->');
  return (clue === 'no_call' || clue === 'exception' || clue === 'no_deploy') && line.endsWith(error);
}

export function attemptPicture(attempt: CardAttempt, messageType: string, context: DrillContext, clue?: Clue): TemplateResult {
  const { screen, words, language, text } = context;
  const job = jobOf(messageType);
  const isAgent = hasTranscripts(screen);
  const actors: SequenceActor[] = [
    { id: 'consumer', name: isAgent ? 'AI agent' : words.scene.consumer, icon: isAgent ? 'agent' : 'worker' },
    { id: 'provider', name: words.providers[job].name, icon: 'bank', face: providerDrawing(job, 40) },
  ];
  const rows = attempt.writes.length > 0 ? attempt.writes.map((it) => writeStep(it, context)) : callSteps(attempt, messageType, context);
  return html`<div class="attempt ${clue === 'checkpoint' ? 'marked' : ''}" data-failure=${attempt.failure}>${sequenceDiagram({ title: cardTexts[language].attempt, actors, rows }, text)}</div>`;
}

export function logExcerpt(attempt: CardAttempt, title: unknown, clue?: Clue): TemplateResult {
  const line = (text: string): TemplateResult =>
    html`<p lang="en">${isClueLine(text, attempt, clue) ? html`<mark>${text}</mark>` : text}</p>`;
  return html`<div class="excerpt">${title}<div>${attempt.lines.map(line)}</div></div>`;
}
