// The picture of a pattern's decision: one headline, above only those steps of the run that the question is about.
import { html, nothing, type TemplateResult } from 'lit';
import type { EventKind } from '../../../core/types/patterns.ts';
import { type Figure, headline } from '../../../ui/decision/headline.ts';
import { snippet } from '../../../ui/decision/snippet.ts';
import { captionOf } from '../../../ui/decision/step.ts';
import { type Choice, type DecisionWords, isRight } from '../../../ui/decision/table.ts';
import { type Sequence, type SequenceRow, type SequenceStep, sequenceDiagram } from '../../../ui/sequence.ts';
import type { Text } from '../../../ui/text/en.ts';
import { outbox, payments, upsert } from '../decisions.ts';
import { sequence } from '../diagram/sequence.ts';
import { endOf, eventsOf, type Run, uses } from '../run.ts';
import type { PatternsText } from '../words.en.ts';
import { type Facts, factsOf } from './facts.ts';
import { snippets } from './snippets.ts';

interface Picture {
  figure: Figure;
  also: Figure | undefined;
  diagram: Pick<Sequence, 'actors' | 'rows'>;
}

const toneOf = (isGood: boolean): 'good' | 'bad' => (isGood ? 'good' : 'bad');

function outboxPicture(run: Run, words: PatternsText): Picture {
  const own = words.decisions.picture;
  const { orders, parcels } = factsOf(endOf(run));
  const { actors, rows } = sequence(run, '', words);
  const harm = (label: string): SequenceStep[] => [{ from: 'consumer', label, tone: 'bad' }];
  const neverShipped = uses(run[0], 'dedup') ? own.nothingToDeduplicate : own.neverShipped;
  const notes = parcels === orders ? [] : harm(parcels > orders ? own.withoutOrder : neverShipped);
  return {
    figure: { label: own.parcels, value: `${parcels}`, tone: toneOf(parcels === orders) },
    also: { label: own.orders, value: `${orders}`, tone: parcels > orders ? 'bad' : undefined },
    diagram: { actors, rows: [...rows, ...notes] },
  };
}

function upsertPicture(run: Run, { decisions, diagram }: PatternsText): Picture {
  const own = decisions.picture;
  const end = endOf(run);
  const { version, gigabytes } = factsOf(end);
  const isGrowing = uses(end, 'kept-forever');
  const hasTable = !uses(end, 'no-table');
  const events = eventsOf(run);
  const redrive = events.findIndex(({ kind }) => kind === 'redriven');
  const rows = events.flatMap(({ kind, number }, index): SequenceStep[] => {
    const isLate = index > redrive;
    const arrow = (to: string, label: string, tone?: 'good' | 'bad') => [{ from: 'consumer', to, label, tone }];
    const move = uses(end, 'version-guard') ? `v${number}: ${own.moved(number)}` : own.moved(number);
    const steps: Partial<Record<EventKind, SequenceStep[]>> = {
      address_written: isLate ? arrow('database', own.overwritten(number), 'bad') : arrow('database', move),
      redriven: [{ from: 'consumer', label: hasTable ? own.weekLater : own.redriven }],
      id_saved: isLate ? arrow('table', own.idDeleted, 'bad') : [],
      duplicate_skipped: arrow('table', own.idFound, 'good'),
      write_rejected: arrow('database', diagram.notNewer(number), 'good'),
    };
    return steps[kind] ?? [];
  });
  if (isGrowing) rows.push({ from: 'table', label: own.growing(gigabytes), tone: 'bad' });
  const actors = [
    ...(hasTable ? [{ id: 'table', name: own.table }] : []),
    { id: 'consumer', name: diagram.actors.consumer },
    { id: 'database', name: diagram.actors.database },
  ];
  const isStale = end.guarantees.some(({ guarantee, is_broken }) => guarantee === 'newest_address' && is_broken);
  return {
    figure: { label: own.address, value: own.city(version), tone: isGrowing ? undefined : toneOf(!isStale) },
    also: hasTable ? { label: own.tableSize, value: `${gigabytes} GB`, tone: isGrowing ? 'bad' : undefined } : undefined,
    diagram: { actors, rows },
  };
}

function exactlyOncePicture(run: Run, words: PatternsText, { decision, option }: Choice): Picture {
  const own = words.decisions.picture;
  const facts = factsOf(endOf(run));
  const { actors, rows } = sequence(run, '', words);
  const { request, commitOffset } = words.diagram;
  const isShown = ({ label }: SequenceRow) => label !== request && label !== commitOffset;
  const brief = (row: SequenceRow): SequenceRow => {
    if ('steps' in row) return { ...row, steps: row.steps.filter(isShown) };
    return row.to === 'downstream' && row.tone === 'bad' ? { ...row, label: own.readsAborted(facts.receipts) } : row;
  };
  const notes: SequenceStep[] = option === 'idempotence' ? [{ from: 'bank', label: own.outsideKafka, tone: 'bad' }] : [];
  const count = (name: 'receipts' | 'payments'): Figure => ({ label: own[name], value: `${facts[name]}`, tone: toneOf(facts[name] === 1) });
  const isAboutPayments = decision === payments;
  return {
    figure: count(isAboutPayments ? 'payments' : 'receipts'),
    also: count(isAboutPayments ? 'receipts' : 'payments'),
    diagram: { actors, rows: [...rows.filter(isShown).map(brief), ...notes] },
  };
}

export const wordsOf = ({ decision }: Choice, { decisions }: PatternsText): DecisionWords<Facts> =>
  decisions.questions[decision.id as keyof typeof decisions.questions];

export function decisionPicture(run: Run, choice: Choice, words: PatternsText, text: Text): TemplateResult {
  const draw = choice.decision === outbox ? outboxPicture : choice.decision === upsert ? upsertPicture : exactlyOncePicture;
  const { figure, also, diagram } = draw(run, words, choice);
  const caption = captionOf(choice, wordsOf(choice, words));
  return html`<div class="card decision">
    ${headline({ ...figure, also, caption }, text)} ${sequenceDiagram({ ...diagram, title: caption }, text, true)}
    ${isRight(choice) ? snippet(snippets[choice.decision.id] ?? '') : nothing}
  </div>`;
}
