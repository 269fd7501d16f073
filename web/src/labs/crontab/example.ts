// The crontab that stands there first: four jobs at two in the night, each of them for forty minutes.
import { nameOf } from './demand.ts';
import type { Known } from './crontab-look.ts';

const commands = ['/opt/shop/settlement', '/opt/shop/backup', '/opt/shop/reindex-search', '/opt/shop/clean-logs'];

export const example = commands.map((command) => `0 2 * * * ${command}\n`).join('');

/** What is known of its jobs. */
export const exampleKnown: ReadonlyMap<string, Known> = new Map(
  commands.map((command) => [nameOf(command), { minutes: '40', weight: '1', isPinned: false, after: '' }]),
);
