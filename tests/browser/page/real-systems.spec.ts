// The "In real systems" entries of each lab and their sources, checked without a page.
import { expect, test } from '@playwright/test';
import { listedStops } from '../../../web/build/stop-listings.ts';
import { scenes } from '../../../web/src/core/types/flow.ts';
import { agentSources } from '../../../web/src/labs/delivery/sources.ts';
import { sources as flow } from '../../../web/src/labs/flow/sources.ts';
import { sources as lifecycle } from '../../../web/src/labs/lifecycle/parts/reference/sources.ts';
import { sources as modelChecker } from '../../../web/src/labs/model-checker/sources.ts';
import { sources as patterns } from '../../../web/src/labs/patterns/sources.ts';
import { sources as view3d } from '../../../web/src/labs/view-3d/sources.ts';
import { folderOf } from '../../../web/src/site/path.ts';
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
const LABS: Record<string, Sources> = { 'lifecycle/guide': lifecycle, 'model-checker': modelChecker, 'view-3d': view3d };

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
    for (const stop of listedStops) {
      const folder = folderOf(stop).replace('labs/', '');
      const { words } = await load(folder);
      const takeaway = words.takeaway ?? words.lesson.takeaway ?? words.lesson;
      // The two workers cite the systems of the crash.
      if (stop.id !== 'two-workers') expectSourced(folder, takeaway, (await import(`../../../web/src/labs/${folder}/sources.ts`)).sources);
    }
    expectSourced('agent', (await load('delivery/agent')).words.said.takeaway, agentSources);
    for (const scene of scenes) expectSourced(scene, (await load('flow/lessons')).lessons[scene], flow[scene]);
    const { lessons } = await load('patterns/lessons');
    for (const [pattern, sources] of Object.entries(patterns)) expectSourced(pattern, lessons[pattern].takeaway, sources);
  });
}
