// What a chapter offers beside its stops: further topics, labs, a tool and the practice sets.
import { html, nothing, type TemplateResult } from 'lit';
import type { SiteContext } from '../context.ts';
import { type Link, linked } from '../course.ts';
import { namesIn } from '../lab-names.ts';
import { furtherTopics, path } from '../path.ts';
import { practiceSetsOf } from '../progress.ts';
import { isPractice } from '../registry.ts';
import { textLink } from '../screen.ts';
import { type ChapterId, chapters, type LabName, type Tool } from '../structure.ts';
import { mapTexts } from './words.en.ts';

/** The tools that apply a chapter to the learner's own system. */
const TOOLS: Record<ChapterId, Tool[]> = { dlq: ['bench'], idempotency: ['settings'], streams: [], schedulers: ['crontab'] };

export function deeperLists(site: SiteContext, chapter: ChapterId): TemplateResult {
  const words = mapTexts[site.language];
  const item = (link: Link) => html`<li>${textLink(link)}</li>`;
  const list = (title: string, links: Link[]) => (links.length > 0 ? html`<h3>${title}</h3><ul>${links.map(item)}</ul>` : nothing);
  const isOptional = (lab: LabName) => site.labs.includes(lab) && !isPractice(lab) && !path[chapter].some(({ page }) => page === lab);
  const labs = [...chapters[chapter], ...TOOLS[chapter]]
    .filter(isOptional)
    .map((lab) => ({ name: namesIn(site.language)[lab], href: site.href(lab) }));
  return html`${list(words.topics, [...linked(site, furtherTopics[chapter]), ...labs])}${list(words.practice, practiceSetsOf(site, chapter))}`;
}
