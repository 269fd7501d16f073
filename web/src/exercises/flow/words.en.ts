// The words of the flows' levels in English.
import type { Shape } from '../../ui/text/en.ts';
import { translated } from '../../ui/text/language.ts';

export const words = {
  atMost: (figure: string, value: string) => `${figure}: ${value === '0' ? 'none' : `at most ${value}`}`,
  atLeast: (figure: string, value: string) => `${figure}: at least ${value}`,
  measured: (value: string) => `(full run: ${value})`,
  never: '(not reached)',
  judging: 'Checking…',
  seeds: (count: number) => `The goals show the worst of ${count} runs with different seeds, each to its end. The diagram shows one run at the selected time.`,
  from: (time: string) => `Your action runs at ${time} and replaces your previous one.`,
  jobs: 'Workloads',
  others: 'Other subscribers',
  past: 'Replay',
  notReplayed: 'These changes cannot be simulated. Press Reset.',
  notAllowed: 'A value or action is outside the limits of this exercise.',
  redrive: {
    setup: (backlog: string) => `The bug is fixed, and live orders are on time. ${backlog} old orders are still in the [#dlq:DLQ].`,
    ask: 'Send them back to the queue.',
    button: 'Redrive all',
    before: 'Before the redrive',
    failure: (backlog: string, late: string) => `You [#redrive:redrove] ${backlog} old orders at once. Behind them, ${late} live orders were late.`,
    question: (deadline: string) => `Which rate empties the [#dlq:DLQ] within ${deadline}, with no live order late?`,
    noHeadroom: 'But this rate leaves no headroom: [#consumer:consumers] are at 100% load. [#redrive:Redriven] messages arrive after newer ones, so check versions where order matters.',
    rate: 'Redrive rate',
    perSecond: (rate: string) => `${rate} a second`,
    allAtOnce: 'All at once',
    canary: 'Canary',
    late: 'Late orders',
    caption: (rate: string) => `Redrive: ${rate}`,
    compared: (caption: string, late: string) => `${caption} (all at once: ${late} late)`,
    sent: 'Into the queue',
    live: (rate: string) => `live, ${rate} a second`,
    old: 'redriven',
    capacity: (rate: string) => `Consumers handle ${rate} a second`,
    lateLive: (count: string, limit: string) => `${count} live orders took over ${limit}`,
    cut: (time: string) => `in ${time}`,
    inDlq: (backlog: string) => `Left in the DLQ, of ${backlog} old orders`,
    lateOld: (count: string) => `${count} missed the deadline`,
    start: 'Redrive starts',
    deadline: (time: string) => `Deadline: ${time}`,
  },
};

export type FlowLevelsText = Shape<typeof words>;
export const flowLevelsTexts = translated<FlowLevelsText>(words);
