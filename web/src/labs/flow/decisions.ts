// The flow lab's decisions. Each option differs from its failure in the settings or actions that its label names.
// `start` is the scenario's name, which opens the failure's run paused.
import type { Decision } from '../../ui/decision/table.ts';

const poisonRun = (retries: string, actions = ''): string => `1.flow.${actions}...poison~1~b1~k40~s50000~${retries}~f20000~fp3000`;
const ENDLESS = 'n0~t1000~j1~p0';

export const poison: Decision = {
  id: 'poison',
  start: 'poison',
  failure: poisonRun(ENDLESS),
  options: {
    restart: poisonRun(ENDLESS, 'k120000-0~k120000-1~k120000-2~k120000-3'),
    skip: poisonRun(`y1~${ENDLESS}`),
    inPlace: poisonRun('n6~t1000~j1~p0'),
    park: poisonRun('n6~t1000~j1'),
  },
  right: 'park',
};

const stormRun = (waits: string): string =>
  `1.flow....retry-storm~1~l360000~r1800~uf10000~uu11000~u7000~w200~s20000~n8~${waits}~o150~m60000`;

export const retryStorm: Decision = {
  id: 'retry-storm',
  start: 'retry-storm',
  failure: stormRun('t10000~tg0'),
  options: { double: stormRun('t10000'), randomize: stormRun('t10000~tg0~j2'), immediate: stormRun('tg0') },
  right: 'randomize',
};

const UNMONITORED = '1.flow....run-book~1~l259200000~r6~n6~t1000~fp500';

export const monitoring: Decision = {
  id: 'dlq-monitoring',
  start: 'run-book',
  failure: UNMONITORED,
  options: { any: `${UNMONITORED}~xr3600000`, threshold: `${UNMONITORED}~x10~xr3600000`, daily: `${UNMONITORED}~xr1~xf9~xu10` },
  right: 'any',
};

const historyRun = (broker: '' | '~b1', days: number): string =>
  `1.flow.j432000000...second-reader~1${broker}~l435600000~r1~k50~e${days * 86_400_000}`;

export const queueOrLog: Decision = {
  id: 'queue-or-log',
  start: 'second-reader',
  failure: historyRun('', 4),
  options: { queue: historyRun('', 14), shortLog: historyRun('~b1', 3), log: historyRun('~b1', 7) },
  right: 'log',
};

export const hotPartition: Decision = {
  id: 'hot-partition',
  start: 'hot-key',
  failure: '1.flow....hot-key~1~b1~r2400~k200~ks2~w8~ss1~q8',
  options: {
    account: '1.flow....hot-key~1~b1~r2400~k200~w8~ss1~q8',
    double: '1.flow....hot-key~1~b1~r2400~k200~ks2~w16~ss1~q16',
    shared: '1.flow....hot-key~1~r2400~k200~w8~ss1',
  },
  right: 'account',
};

/** When the consumers come back, in milliseconds. */
export const RESTART = 7_200_000;

/** How long a message is useful, in milliseconds, whether or not the consumer knows it. */
export const USEFUL_FOR = { code: 120_000, notification: 3_600_000 };

const lagRun = (actions: string, expiry = ''): string =>
  `1.flow.w${RESTART}-${actions}...useful-age~1~b1~l18000000~r120~k200~ic500000~in300000~im200000${expiry}~w0~s1000000`;

export const consumerLag: Decision = {
  id: 'consumer-lag',
  start: 'useful-age',
  failure: lagRun('4'),
  options: {
    retention: lagRun(`4~e${RESTART}-600000`),
    consumers: lagRun('16'),
    expire: lagRun('4', `~ac${USEFUL_FOR.code}~an${USEFUL_FOR.notification}`),
  },
  right: 'expire',
};

export const decisions = [poison, retryStorm, monitoring, queueOrLog, hotPartition, consumerLag];
