"""The programs that are measured beside the kiosk.

Chromium and Qt Quick show the same two screens at 1080×1920: a home screen with eight tiles, whose
first tile opens a list of forty services, and that list with a button that leads back. The
floors (floor.c, floor_sdl.c) draw no text.
"""

import json
import pathlib
import shlex
import string

HERE = pathlib.Path(__file__).resolve().parent

PLACES = ((284, 386), (120, 80))  # where to tap: the first tile, and the button that leads back
REGION = (48, 620, 200, 60)  # a region that changes with the screen in every measured program

TILES = (("浏览服务", "#1F7A8C"), ("预约活动", "#BF4342"), ("提交诉求", "#2E6F40"),
         ("骑手驿站", "#C77D0A"), ("共享空间", "#5B4B8A"), ("微心愿", "#B5446E"),
         ("政策查询", "#2B5C9E"), ("办事进度", "#4A5568"))
NAMES = ("家电维修预约", "社区食堂订餐", "法律援助咨询", "老年健康体检", "儿童托管报名",
         "快递代收代寄", "图书借阅服务", "志愿者招募", "充电桩使用指南", "便民理发服务")
LINES = ("服务时间：周一至周六上午九点至下午五点，节假日另行通知",
         "面向辖区居民与骑手开放，每日名额有限，请提前预约登记",
         "由持证工作人员办理，办结后以短信通知，可现场评价打分",
         "支持本人或家属代办，需填写申请表，当日受理三日内办结")
ROOMS = ("党群服务中心一楼大厅", "社区卫生服务站二楼", "文化活动室东侧", "便民服务点门口",
         "骑手驿站休息区")
ITEMS = [(f"{NAMES[i % 10]}（第{i + 1}项）", LINES[i % 4],
          f"地点：{ROOMS[i % 5]}，{i % 6 + 1}号窗口，请携带本人身份证件") for i in range(40)]
FOOTER = "服务热线 12345　请轻触屏幕选择服务"

# The window's size is given because there is no window manager. Translation is off because its
# offer would cover the header. No host name resolves, so the browser makes no connections.
CHROMIUM = ("chromium --kiosk --no-sandbox --disable-gpu --disable-quic --no-first-run"
            " --disable-background-networking --disable-component-update --disable-sync"
            " --window-size=1080,1920 --window-position=0,0 --disable-features=Translate"
            " --lang=zh-CN '--host-resolver-rules=MAP * ~NOTFOUND'")
QT = "env QT_QPA_PLATFORM=xcb QT_QUICK_BACKEND=software /usr/lib/qt6/bin/qml"


def fill(name, folder, **values):
    """Writes the template of this name into the folder, and returns the new file's path."""
    template = string.Template((HERE / name).read_text(encoding="utf-8"))
    path = pathlib.Path(folder, name)
    path.write_text(template.substitute(values, footer=FOOTER), encoding="utf-8")
    return path


def commands(floor, sdl_floor, folder):
    """Returns, by name, the shell command of each program that the kiosk is compared with. `floor`
    and `sdl_floor` are the paths of the baseline programs, and `folder` receives the files that the
    programs need. Whoever runs a command must set the environment variable FRESH to an empty
    folder."""
    tiles = "".join('<div class="tile" style="left: %dpx; top: %dpx; background: %s">%s</div>'
                    % (48 + i % 2 * 512, 208 + i // 2 * 396, colour, name)
                    for i, (name, colour) in enumerate(TILES))
    items = "".join('<div class="item"><b>%s</b><p>%s</p><p>%s</p></div>' % item for item in ITEMS)
    page = shlex.quote(fill("peer.html", folder, tiles=tiles, items=items).as_uri())
    window = fill("peer.qml", folder, tiles=json.dumps(TILES), items=json.dumps(ITEMS))
    profile = shlex.quote(str(pathlib.Path(folder, "profile")))
    return {
        "xrect": shlex.join([floor, "rect"]),
        "xshm": shlex.join([floor, "shm"]),
        "sdl2": shlex.quote(sdl_floor),
        "qt6": f"{QT} {shlex.quote(str(window))}",
        "chromium": f'{CHROMIUM} --user-data-dir="$FRESH" {page}',
        # This variant keeps its profile between runs, and does not wait for the next frame.
        "chromium-warm": f"{CHROMIUM} --disable-frame-rate-limit --disable-gpu-vsync"
                         f" --user-data-dir={profile} {page}",
    }
