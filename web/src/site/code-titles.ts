// Names the exercise of a completion code, as the CSV of codes does.
import { outline } from '../../build/outline.ts';
import { drillVariantOf } from '../core/links.ts';
import type { Titled } from '../ui/shell/csv.ts';
import type { SiteContext } from './context.ts';
import { exerciseSetsOf } from './course.ts';
import { namesIn } from './lab-names.ts';
import { navigationTexts } from './text/navigation.ts';
import { overviewTexts } from './text/overview.ts';

/** An unknown exercise keeps its name. */
export function codeTitles(site: SiteContext): Titled {
  const { language } = site;
  const titles = new Map(
    exerciseSetsOf(site).flatMap((set) =>
      (outline[language][set]?.exercises ?? []).map(
        ({ name, title }, index) => [name, `${namesIn(language)[set]} ${index + 1}: ${title}`] as const,
      ),
    ),
  );
  return (name, code) => {
    const title = titles.get(name) ?? name;
    const variant = Object.hasOwn(navigationTexts[language].drills, name) && drillVariantOf(code);
    return variant ? `${title} (${overviewTexts[language].drills.variantOf(variant)})` : title;
  };
}
