// The "In real systems" entries of each lab and their sources, checked without a page.
import { expect, test } from '@playwright/test';
import { scenes } from '../../../web/src/core/types/flow.ts';
import { sources as clocks } from '../../../web/src/labs/clocks/sources.ts';
import { agentSources, consumerSources } from '../../../web/src/labs/delivery/sources.ts';
import { sources as flow } from '../../../web/src/labs/flow/sources.ts';
import { sources as lifecycle } from '../../../web/src/labs/lifecycle/sources.ts';
import { sources as modelChecker } from '../../../web/src/labs/model-checker/sources.ts';
import { sources as patterns } from '../../../web/src/labs/patterns/sources.ts';
import { sources as periodic } from '../../../web/src/labs/periodic/sources.ts';
import { sources as refund } from '../../../web/src/labs/refund/sources.ts';
import { sources as timers } from '../../../web/src/labs/timers/sources.ts';
import { sources as view3d } from '../../../web/src/labs/view-3d/sources.ts';
import { sources as workflow } from '../../../web/src/labs/workflow/sources.ts';
import type { Sources, Takeaway } from '../../../web/src/ui/shell/takeaway.ts';

const AWS = /^https:\/\/docs\.aws\.amazon\.com\//;
const KAFKA = /^https:\/\/kafka\.apache\.org\//;

const VENDORS: Record<string, RegExp> = {
  SQS: AWS,
  DynamoDB: AWS,
  'Step Functions': AWS,
  Kafka: KAFKA,
  'Kafka Streams': KAFKA,
  'Kafka share groups': KAFKA,
  RabbitMQ: /^https:\/\/(www\.rabbitmq\.com|github\.com\/rabbitmq)\//,
  PostgreSQL: /^https:\/\/www\.postgresql\.org\//,
  Cassandra: /^https:\/\/cassandra\.apache\.org\//,
  Debezium: /^https:\/\/debezium\.io\//,
  Stripe: /^https:\/\/docs\.stripe\.com\//,
  Resend: /^https:\/\/resend\.com\//,
  Kubernetes: /^https:\/\/pkg\.go\.dev\/k8s\.io\//,
  CronJob: /^https:\/\/kubernetes\.io\//,
  systemd: /^https:\/\/www\.freedesktop\.org\//,
  Temporal: /^https:\/\/docs\.temporal\.io\//,
  'TLA+': /^https:\/\/lamport\.azurewebsites\.net\//,
  Stateright: /^https:\/\/docs\.rs\/stateright\//,
};

/** By the folder of the words files that have the takeaway. */
const LABS: Record<string, Sources> = {
  clocks,
  delivery: consumerSources,
  'lifecycle/guide': lifecycle,
  'model-checker': modelChecker,
  periodic,
  refund,
  timers,
  'view-3d': view3d,
  workflow,
};

function expectSourced(name: string, { systems }: Takeaway, sources: Sources): void {
  expect(Object.keys(sources), name).toEqual(Object.keys(systems));
  for (const [system, { url, version }] of Object.entries(sources)) {
    expect(url, `${name}: ${system}`).toMatch(VENDORS[system] ?? /^$/);
    // An AWS service has no releases.
    expect(version ?? '', `${name}: ${system}`).toMatch(AWS.test(url) ? /^$/ : /^(API v)?\d/);
  }
}

for (const language of ['en', 'th']) {
  test(`each "In real systems" entry has a source from its vendor (${language})`, async () => {
    const load = (folder: string) => import(`../../../web/src/labs/${folder}/words.${language}.ts`);
    for (const [folder, sources] of Object.entries(LABS)) expectSourced(folder, (await load(folder)).words.takeaway, sources);
    expectSourced('agent', (await load('delivery/agent')).words.said.takeaway, agentSources);
    for (const scene of scenes) expectSourced(scene, (await load('flow/lessons')).lessons[scene], flow[scene]);
    const { lessons } = await load('patterns/lessons');
    for (const [pattern, sources] of Object.entries(patterns)) expectSourced(pattern, lessons[pattern].takeaway, sources);
  });
}
