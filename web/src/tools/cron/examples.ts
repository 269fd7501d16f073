// The sample that the page opens with, and one example of each supported format.
const sampleCommands = ['/opt/shop/settlement', '/opt/shop/backup', '/opt/shop/reindex-search', '/opt/shop/clean-logs'];

/** Four jobs that start at 02:00. */
export const sample = sampleCommands.map((command) => `0 2 * * * ${command}\n`).join('');

/** The IDs of the sample's jobs. */
export const sampleJobs = sampleCommands.map((command) => `1 ${command}`);

export const sampleMinutes = '40';

/** Whether a text is still the sample after an edit. One that overwrites several of its jobs at once replaces it. */
export function isEditedSample(before: string, after: string): boolean {
  const kept = sampleCommands.filter((command) => after.includes(command));
  const removed = sampleCommands.filter((command) => before.includes(command) && !kept.includes(command));
  const hasNewLine = after.split('\n').some((line) => !before.includes(line));
  return kept.length > 0 && (removed.length <= 1 || !hasNewLine);
}

export const expression = '30 2 * * 1-5';

export const formats = [
  { system: 'cron', name: 'crontab', example: sample },
  {
    system: 'kubernetes',
    name: 'Kubernetes',
    example:
      'apiVersion: batch/v1\nkind: CronJob\nmetadata:\n  name: settlement\nspec:\n  schedule: "0 2 * * *"\n  timeZone: Asia/Bangkok\n',
  },
  { system: 'github', name: 'GitHub Actions', example: 'name: Nightly\non:\n  schedule:\n    - cron: "17 3 * * 1-5"\n' },
  { system: 'systemd', name: 'systemd', example: '[Unit]\nDescription=Backup\n\n[Timer]\nOnCalendar=Mon..Fri 02:30\n' },
  { system: 'eventbridge', name: 'EventBridge', example: 'cron(0 18 ? * MON-FRI *)' },
  { system: 'quartz', name: 'Quartz', example: '0 15 10 ? * 6L' },
  { system: 'spring', name: 'Spring', example: '@Scheduled(cron = "0 0 9 * * MON", zone = "Asia/Bangkok")\nvoid sendReport() {}\n' },
  { system: 'jenkins', name: 'Jenkins', example: "pipeline {\n  triggers { cron('H 4 * * 1-5') }\n}\n" },
];

export const exportCommands = ['crontab -l', 'kubectl get cronjobs -A -o yaml', "systemctl cat '*.timer'"];
