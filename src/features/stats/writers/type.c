#include "features/stats/writers/type.h"

#include <limits.h>
#include <stdlib.h>

#include <pango/pangofc-fontmap.h>

#include "base/file.h"
#include "base/str.h"
#include "lib/fonts/faces.h"

#define LOG_MODULE "paper"
#include "base/hash.h"
#include "base/log.h"

struct fonts {
    FcConfig *config;
    const char *families; /* in the order of the list, with commas */
    struct arena *arena;
};

static void add_face(void *ctx, const char *file, long index)
{
    struct fonts *fonts = ctx;
    if (!FcConfigAppFontAddFile(fonts->config, (const FcChar8 *)file)) {
        LOG_WARN("%s is not a usable font", file);
        return;
    }
    const FcFontSet *all = FcConfigGetFonts(fonts->config, FcSetApplication);
    for (int i = 0; i < all->nfont; i++) {
        FcChar8 *path = NULL, *family = NULL;
        int at = 0;
        if (FcPatternGetString(all->fonts[i], FC_FILE, 0, &path) == FcResultMatch &&
            FcPatternGetInteger(all->fonts[i], FC_INDEX, 0, &at) == FcResultMatch &&
            FcPatternGetString(all->fonts[i], FC_FAMILY, 0, &family) == FcResultMatch &&
            at == index && str_equal((const char *)path, file)) {
            fonts->families = arena_printf(fonts->arena, "%s%s%s", fonts->families,
                                           fonts->families[0] != '\0' ? "," : "", family);
        }
    }
}

/* Without hinting: paper has no pixels. The language is Chinese on English papers, too: it chooses
 * the simplified forms of characters, and names are Chinese there. */
static PangoLayout *make_layout(FcConfig *config)
{
    PangoFontMap *map = pango_cairo_font_map_new_for_font_type(CAIRO_FONT_TYPE_FT);
    pango_fc_font_map_set_config(PANGO_FC_FONT_MAP(map), config);
    PangoContext *context = pango_font_map_create_context(map);
    cairo_font_options_t *options = cairo_font_options_create();
    cairo_font_options_set_hint_style(options, CAIRO_HINT_STYLE_NONE);
    cairo_font_options_set_hint_metrics(options, CAIRO_HINT_METRICS_OFF);
    pango_cairo_context_set_font_options(context, options);
    pango_context_set_round_glyph_positions(context, FALSE);
    pango_context_set_language(context, pango_language_from_string("zh-cn"));
    PangoLayout *layout = pango_layout_new(context);
    pango_layout_set_wrap(layout, PANGO_WRAP_WORD_CHAR);
    pango_layout_set_auto_dir(layout, FALSE);
    cairo_font_options_destroy(options);
    g_object_unref(context);
    g_object_unref(map);
    return layout;
}

enum status type_open(struct type **out)
{
    char path[PATH_MAX];
    struct arena arena = {0};
    struct fonts fonts = {FcConfigCreate(), "", &arena};
    file_beside_program("faces", YIZHAN_FACES_DIR, path);
    bool is_there = faces_list(path, add_face, &fonts) == OK && fonts.families[0] != '\0';
    /* Pango would have the machine's own fonts read, and a cache written, unless these stand for
     * them. */
    if (is_there && FcConfigSetCurrent(fonts.config)) {
        struct type *type = *out = xalloc(sizeof *type);
        *type =
            (struct type){.blank = make_layout(fonts.config), .font = pango_font_description_new()};
        pango_font_description_set_family(type->font, fonts.families);
    } else {
        LOG_ERR("cannot write a PDF: the fonts listed in %s cannot be loaded", path);
        is_there = false;
    }
    FcConfigDestroy(fonts.config);
    arena_fini(&arena);
    return is_there ? OK : ERR_NOT_FOUND;
}

static void forget_texts(struct type *type)
{
    for (size_t i = 0; i < TYPE_KEPT; i++) {
        g_clear_object(&type->kept[i].layout);
    }
}

void type_close(struct type *type)
{
    if (type != NULL) {
        forget_texts(type);
        g_object_unref(type->blank);
        pango_font_description_free(type->font);
        free(type);
    }
}

void type_choose(struct type *type, enum lang lang)
{
    PangoAttrList *attributes = pango_attr_list_new();
    /* One glyph for each character, so that what is copied is what was written; in English,
     * quotation marks of their own width. */
    pango_attr_list_insert(
        attributes,
        pango_attr_font_features_new(lang == LANG_ZH ? "liga=0,ccmp=0" : "liga=0,ccmp=0,pwid=1"));
    pango_attr_list_insert(attributes, pango_attr_insert_hyphens_new(FALSE));
    pango_layout_set_attributes(type->blank, attributes);
    forget_texts(type);
    pango_attr_list_unref(attributes);
}

/* Pango would draw the character's number in a box, and that is what one would copy. */
static void square_unknown(PangoLayout *layout)
{
    GString *text = g_string_new(NULL);
    PangoLayout *one = pango_layout_copy(layout);
    for (const char *at = pango_layout_get_text(layout); *at != '\0'; at = g_utf8_next_char(at)) {
        pango_layout_set_text(one, at, (int)(g_utf8_next_char(at) - at));
        g_string_append_unichar(
            text, pango_layout_get_unknown_glyphs_count(one) > 0 ? 0x25A1 : g_utf8_get_char(at));
    }
    pango_layout_set_text(layout, text->str, -1);
    g_object_unref(one);
    g_string_free(text, TRUE);
}

static PangoLayout *set_anew(struct type *type, const char *text, struct setting setting)
{
    PangoLayout *layout = pango_layout_copy(type->blank);
    pango_font_description_set_absolute_size(type->font, setting.size * PANGO_SCALE);
    pango_font_description_set_weight(type->font,
                                      setting.is_bold ? PANGO_WEIGHT_BOLD : PANGO_WEIGHT_NORMAL);
    pango_layout_set_font_description(layout, type->font);
    pango_layout_set_width(layout, pango_units_from_double(setting.width));
    pango_layout_set_alignment(layout, setting.align);
    pango_layout_set_text(layout, text, -1);
    if (pango_layout_get_unknown_glyphs_count(layout) > 0) {
        square_unknown(layout);
    }
    return layout;
}

double type_set(struct type *type, const char *text, struct setting setting)
{
    uint64_t hash = hash_part(HASH_BEGIN, text);
    hash = hash_word(hash, (uint64_t)pango_units_from_double(setting.size));
    hash = hash_word(hash, (uint64_t)pango_units_from_double(setting.width));
    hash = hash_word(hash, 2U * setting.align + setting.is_bold);
    struct set_text *kept = &type->kept[(hash >> 32) % TYPE_KEPT];
    if (kept->layout == NULL || kept->hash != hash ||
        !str_equal(pango_layout_get_text(kept->layout), text)) {
        g_clear_object(&kept->layout);
        *kept = (struct set_text){hash, set_anew(type, text, setting)};
    }
    int height = 0;
    type->layout = kept->layout;
    pango_layout_get_size(type->layout, NULL, &height);
    return pango_units_to_double(height);
}

double type_width(const struct type *type)
{
    int width = 0;
    pango_layout_get_size(type->layout, &width, NULL);
    return pango_units_to_double(width);
}
