// What the console shows of a wrong rollback that has not been undone.
import type { Screen } from '../../../core/types/incident.ts';

/** New messages fail although no code is left to fix. */
export const needsUndo = ({ stopped_after, has_logs, can_deploy_fix, fix_choices }: Screen): boolean =>
  stopped_after === null && has_logs && !can_deploy_fix && fix_choices.length === 0;

/** The service that is still rolled back although monitoring has reported failures since. */
export const reportedRollback = ({ deploys, channel }: Screen): string | undefined =>
  deploys?.find(
    ({ service, is_rolled_back }) =>
      is_rolled_back && channel.some(({ topic }) => topic.type === 'rollback_broke' && topic.service === service),
  )?.service;
