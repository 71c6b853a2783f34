cmake_minimum_required(VERSION 4.4)
project(shortest LANGUAGES CXX)

find_package(meseta 0.2 REQUIRED COMPONENTS cli)

add_executable(shortest main.cpp)
target_link_libraries(shortest PRIVATE meseta::cli)
