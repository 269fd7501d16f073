// The sources of evidence that take time to obtain.
import type { Action, Screen } from '../../../core/types/incident.ts';

export type SourceName = 'logs' | 'deploys' | 'database' | 'provider';

interface Source {
  isObtained: boolean;
  minutes: number;
  action: Action;
}

export const sources = ({ has_logs, deploys, has_database, provider, durations }: Screen): Record<SourceName, Source> => ({
  logs: { isObtained: has_logs, minutes: durations.logs, action: { type: 'read_logs' } },
  deploys: { isObtained: deploys !== null, minutes: durations.deploys, action: { type: 'read_deploys' } },
  database: { isObtained: has_database, minutes: durations.database, action: { type: 'read_database' } },
  provider: { isObtained: provider.report_cutoff !== null, minutes: durations.report, action: { type: 'request_report' } },
});
