// Who does each message type's work: the provider's job and its drawing.
import { svg, type TemplateResult } from 'lit';
import { cast, drawing } from '../../ui/picture/cast.ts';
import type { IncidentWords } from './words.en.ts';

type Job = keyof IncidentWords['providers'];

const JOBS: Record<string, Job> = {
  'card.charge': 'bank',
  'refund.pay': 'bank',
  issue_refund: 'bank',
  grant_credit: 'bank',
  'parcel.ship': 'courier',
  'invoice.create': 'billing',
};

const TRUCK = svg`<path class="cast-paper" d="M3 11h26v24H3zM29 19h9l7 8v8H29z" /><circle class="cast-paper" cx="13" cy="37" r="4.5" /><circle class="cast-paper" cx="36" cy="37" r="4.5" />`;
const INVOICE = svg`<path class="cast-paper" d="M11 5h26v38l-6.5-4-6.5 4-6.5-4-6.5 4z" /><path d="M18 15h12M18 22h12M18 29h6" />`;

/** An agent's run calls several tools, which have no job in common. */
export const jobOf = (messageType: string | undefined): Job => JOBS[messageType ?? ''] ?? 'other';

export function providerDrawing(job: Job, size: number, isHarmed = false): TemplateResult {
  if (job === 'courier') return drawing(TRUCK, size, isHarmed);
  if (job === 'billing') return drawing(INVOICE, size, isHarmed);
  return cast('bank', size, isHarmed);
}
