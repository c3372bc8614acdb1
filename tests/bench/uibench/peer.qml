// The Qt Quick peer. peers.py fills in the tiles and the list. Both screens are built at the start,
// and a tap only switches which one is visible.
import QtQuick
import QtQuick.Window

Window {
    id: window
    property bool showsList: false
    x: 0; y: 0; width: 1080; height: 1920
    visible: true
    color: "#F4F6F8"
    flags: Qt.Window | Qt.FramelessWindowHint

    component Words: Text {
        color: "white"
        font.family: "Noto Sans CJK SC"
        renderType: Text.NativeRendering
        verticalAlignment: Text.AlignVCenter
    }

    Item {
        anchors.fill: parent
        visible: !window.showsList
        Rectangle {
            width: 1080; height: 160; color: "#0B5CAD"
            Words { anchors.centerIn: parent; text: "社区服务自助终端"; font.pixelSize: 56 }
        }
        Repeater {
            model: $tiles
            Rectangle {
                required property int index
                required property var modelData
                x: 48 + index % 2 * 512; y: 208 + Math.floor(index / 2) * 396
                width: 472; height: 356; radius: 24; color: modelData[1]
                Words { anchors.centerIn: parent; text: modelData[0]; font.pixelSize: 64 }
                MouseArea {
                    anchors.fill: parent
                    onClicked: if (index === 0) {
                        list.positionViewAtBeginning()
                        window.showsList = true
                    }
                }
            }
        }
    }

    Item {
        anchors.fill: parent
        visible: window.showsList
        ListView {
            id: list
            y: 160; width: 1080; height: 1640
            clip: true; cacheBuffer: 10000; reuseItems: true
            boundsBehavior: Flickable.StopAtBounds
            model: $items
            delegate: Rectangle {
                required property var modelData
                width: 1080; height: 200; color: "white"
                Words { x: 48; y: 18; height: 60; text: modelData[0]; color: "#1B2733"; font.pixelSize: 40 }
                Words { x: 48; y: 78; height: 46; text: modelData[1]; color: "#5A6875"; font.pixelSize: 28 }
                Words { x: 48; y: 124; height: 46; text: modelData[2]; color: "#5A6875"; font.pixelSize: 28 }
                Rectangle { y: 198; width: 1080; height: 2; color: "#DDE3E9" }
            }
        }
        Rectangle {
            width: 1080; height: 160; color: "#0B5CAD"
            Words { anchors.centerIn: parent; text: "浏览服务"; font.pixelSize: 56 }
            Words { x: 48; height: 160; text: "‹ 返回"; font.pixelSize: 44 }
            MouseArea { width: 240; height: 160; onClicked: window.showsList = false }
        }
    }

    Rectangle {
        y: 1800; width: 1080; height: 120; color: "#E8EEF4"
        Words { anchors.centerIn: parent; text: "$footer"; color: "#51606E"; font.pixelSize: 32 }
    }
}
