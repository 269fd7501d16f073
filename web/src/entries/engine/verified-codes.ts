// Completion codes of any exercise, each replayed by the lab that it is of.
import verifiers from 'virtual:headless-verifiers';
import { mergeVerdicts, type Verifier } from '../../core/verifier.ts';
import type { Row } from '../../core/types/exercises.ts';

async function customVerifier(source: Uint8Array | string | object): Promise<Verifier> {
  const loaded = await (await import('../../exercises/dlq/custom/load.ts')).loadCustomExercise(source);
  if ('exercise' in loaded) return loaded.exercise.verifier;
  const { error, field } = loaded;
  throw Object.assign(new Error(error.en), { name: 'DlqLabError', code: 'bad_argument', detail: { reason: error.en }, field });
}

/** A row for each line that is not empty. A lab is loaded only when a code is of none before it. */
export async function verified(text: string, exercises: readonly (Uint8Array | string | object)[] = []): Promise<Row[]> {
  let rows: Row[] = [];
  const custom = await Promise.all(exercises.map(customVerifier));
  const builtIn = Object.values(verifiers).map((module) => async () => (await module()).loadVerifier());
  for (const load of [...custom.map((verifier) => async () => verifier), ...builtIn]) {
    rows = mergeVerdicts(rows, await (await load()).roster(text));
    if (rows.every(({ verdict }) => verdict !== 'unknown_level')) break;
  }
  return rows;
}
