// Opens a link of the incident drill as triage's input. The drill's core is loaded only for such a link.
import type { TriageExport } from '../../core/types/incident.ts';

/** Whether it has the form of a run's link or of a variant's name, such as `payments-v2-7`. The core reads it. */
export const isDrillLink = (link: string): boolean => /^\d+\.incident(\.|$)|^[a-z][a-z\d-]*-\d+$/.test(link);

/** Throws the core's error if the link is broken. */
export async function exportDrill(link: string): Promise<TriageExport> {
  const { IncidentEngine } = await import('../../labs/incident/client.ts');
  const run = (await IncidentEngine.load()).openDrill(link, true);
  try {
    return run.exportForTriage();
  } finally {
    run.free();
  }
}
