// The totals of an analysis, and the sentence that the result area announces.
import type { ConfigResult, QueueStatus } from '../../engine/types/settings.ts';
import type { Announcement } from '../../parts/answer.ts';
import type { View } from './view.ts';

/** Notes are not issues, and a check with gaps is never reported as clean. */
export function headline({ words, session }: View, { queues, errors }: ConfigResult): Pick<Announcement, 'words' | 'tone'> {
  const issues = queues.flatMap((queue) => queue.diagnostics).filter(({ severity }) => severity !== 'note').length;
  if (issues > 0) return { words: words.result.found(issues), tone: 'held' };
  const hasGaps = errors.length + session.project.unreadable.length > 0 || queues.some(({ status }) => status.kind === 'undecidable');
  return hasGaps ? { words: words.result.incomplete, tone: '' } : { words: words.result.clean, tone: 'good' };
}

export function totals({ words, messages }: View, { queues, ignored }: ConfigResult): string {
  const count = (kind: QueueStatus['kind']) => queues.filter(({ status }) => status.kind === kind).length;
  const checked = words.result.checked(queues.length, messages?.rules.length ?? 0, count('findings'), count('clean'), count('undecidable'));
  return ignored > 0 ? `${checked} ${words.result.ignored(ignored)}` : checked;
}

export function announcement(view: View, step: number | undefined): Omit<Announcement, 'code'> | undefined {
  const { session, words, format } = view;
  const { screen, diagnostic, preview, notice, highlight } = session;
  const event = step && diagnostic?.trace[step - 1]?.event;
  if (event) return { words: words.run.events[event], tone: '' };
  if (notice && notice !== 'applied') return { words: words.notices[notice], tone: 'held' };
  if (!screen?.analysis) return screen && { words: words.result.nothingChecked, tone: '' };
  if (preview && diagnostic?.adjustable) {
    const value = format.adjusted(diagnostic.adjustable.setting, preview.value);
    return preview.isResolved
      ? { words: words.finding.resolved(value), tone: 'good' }
      : { words: words.finding.remains(value), tone: 'held' };
  }
  const result = headline(view, screen.analysis);
  const line = highlight.kind === 'changed' && highlight.lines[0];
  const summary = words.result.summary(result.words, totals(view, screen.analysis));
  return { ...result, words: line ? `${words.notices.applied(format.position({ file: session.file.name, line }))} ${summary}` : summary };
}
